# Keeps a published site current, on GitHub Pages. Copy it to .github/workflows/ in the repository that holds the site.
# quotes/docs/site/update.md has the settings that it needs. It has not run on GitHub yet.
name: Update the site

on:
  schedule:
    - cron: '23 9 * * *'
  workflow_dispatch:
    inputs:
      remove-missing:
        description: Publish the markets that were held because they would get worse
        type: boolean
        default: false

permissions:
  contents: write
  pages: write
  id-token: write

concurrency: update-site

defaults:
  run:
    shell: bash

jobs:
  update:
    runs-on: ubuntu-latest
    timeout-minutes: 300
    environment: github-pages
    steps:
      # The live edition, to compare with. A run that waited for another needs the branch as it is now.
      - uses: actions/checkout@v7
        with:
          path: site
          ref: ${{ github.ref }}

      - uses: actions/setup-node@v7
        with:
          node-version: 24

      # A clone has the lockfile. Its first command installs exactly those packages, and runs none of their scripts.
      - name: Install Planbase
        env:
          PLANBASE: ${{ vars.PLANBASE }}
        run: |
          if [[ $PLANBASE != *'#'?* ]]; then
            echo 'Set the repository variable PLANBASE to URL#COMMIT.' >&2
            exit 1
          fi
          url=${PLANBASE%#*}
          git clone --quiet --filter=blob:none --no-checkout "${url#git+}" planbase
          git -C planbase checkout --quiet "${PLANBASE##*#}" --
          node planbase/cli/planbase update --help > /dev/null

      # Each month starts with an empty cache, which gets rid of the files that are no longer used.
      - name: Name the cache
        id: cache
        run: echo "prefix=downloads-$(date -u +%Y-%m)-" >> "$GITHUB_OUTPUT"

      - uses: actions/cache/restore@v6
        with:
          path: downloads
          key: ${{ steps.cache.outputs.prefix }}${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: ${{ steps.cache.outputs.prefix }}

      # The folder is safe to upload after any exit code, so one market's problem does not hold up the others.
      # A runner has 14 GB of disk: 3 for the drug files of each of two plan years, and the rest for those being read.
      - name: Update
        id: update
        continue-on-error: true
        env:
          OPTIONS: ${{ secrets.UPDATE_OPTIONS }} ${{ inputs.remove-missing && '--remove-missing' || '' }}
        run: |
          read -ra options <<< "$OPTIONS"
          node planbase/cli/planbase update site --folder downloads --keep-drug-files 3 "${options[@]}" 2>&1 | tee update.log

      - name: Commit
        working-directory: site
        run: |
          git add --all
          git diff --cached --quiet && exit 0
          git -c user.name='Planbase update' -c user.email='planbase@example.invalid' commit --quiet --message 'Update the plans'
          git push

      # A push with this job's token does not start a deployment by itself.
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site

      - uses: actions/deploy-pages@v5

      # Unlike actions/cache, this also saves the downloads of a run that fails.
      - uses: actions/cache/save@v6
        if: ${{ !cancelled() && steps.update.outcome != 'skipped' }}
        with:
          path: downloads
          key: ${{ steps.cache.outputs.prefix }}${{ github.run_id }}-${{ github.run_attempt }}

      # GitHub sends a notification about a failed run.
      - name: Ask for a look
        if: steps.update.outcome == 'failure'
        run: |
          tail -n 100 update.log
          exit 1
