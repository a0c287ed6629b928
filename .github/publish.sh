#!/usr/bin/env bash
# Publishes the image and the chart of a version on ghcr.io. It skips what is there, so a failed run can be repeated.
set -euo pipefail
version=$1
owner=${GITHUB_REPOSITORY_OWNER,,}
image=ghcr.io/$owner/planbase

fail() {
  echo "$1" >&2
  exit 1
}

# is_published NAME: only a 404 counts as missing, because a push would replace an existing tag.
is_published() {
  local token status
  # The scope of a push, because the package may not exist yet.
  token=$(curl --silent --show-error --fail --retry 3 --user "$GITHUB_ACTOR:$GH_TOKEN" \
    "https://ghcr.io/token?service=ghcr.io&scope=repository:$owner/$1:pull,push" | jq --raw-output .token) ||
    fail "ghcr.io gave no token for $owner/$1. Check that this repository may write to that package."
  # The registry also returns 404 for a manifest of a type that is not accepted.
  status=$(curl --silent --show-error --retry 3 --head --output /dev/null --write-out '%{http_code}' \
    --header "Authorization: Bearer $token" \
    --header 'Accept: application/vnd.oci.image.manifest.v1+json, application/vnd.oci.image.index.v1+json, application/vnd.docker.distribution.manifest.v2+json, application/vnd.docker.distribution.manifest.list.v2+json' \
    "https://ghcr.io/v2/$owner/$1/manifests/$version")
  case $status in
    200) echo "$owner/$1:$version is already published, and stays as it is." ;;
    404) return 1 ;;
    *) fail "Could not tell whether $owner/$1:$version is published: ghcr.io returned $status. Repeat this job." ;;
  esac
}

# Helm requires a semantic version, and a tag cannot have its `+`.
[[ $version =~ ^[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z.-]+)?$ ]] ||
  fail "The version $version cannot be published. Use one like 1.2.3 or 1.2.3-rc.1."

# The chart is packaged first, so that a mistake in it publishes nothing.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# Some of its files are relative links to the rest of the repository.
cp --recursive --dereference charts/planbase "$work/planbase"
line='  repository: planbase'
[ "$(grep --count --line-regexp "$line" charts/planbase/values.yaml)" = 1 ] ||
  fail "charts/planbase/values.yaml must have the line '$line' once, which is replaced with the published image."
sed "s|^$line\$|  repository: $image|" charts/planbase/values.yaml > "$work/planbase/values.yaml"
helm package "$work/planbase" --version "$version" --app-version "$version" --destination "$work"

if ! is_published planbase; then
  docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
  # The default builder makes images for one platform only.
  docker buildx create --use
  docker buildx build --platform linux/amd64,linux/arm64 --push --tag "$image:$version" \
    --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" \
    --label "org.opencontainers.image.revision=$GITHUB_SHA" .
fi

if ! is_published charts/planbase; then
  helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
  helm push "$work/planbase-$version.tgz" "oci://ghcr.io/$owner/charts"
fi
