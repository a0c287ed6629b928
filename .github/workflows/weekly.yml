# Runs the release check, with new random cases. It has a file of its own because GitHub switches off a whole workflow that
# has a schedule, in forks and after 60 days without activity.
name: Weekly

on:
  schedule:
    - cron: '17 5 * * 1'
  workflow_dispatch:

permissions: {}

defaults:
  run:
    shell: bash

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    permissions:
      contents: read
    # The tests install Debian's engines as root, and need Node.js 20. Without an init, ended engines would stay as zombies.
    container:
      image: node:20-bookworm
      # The suite `first-run` mounts file systems.
      options: --init --privileged
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
          # Tests read the last release's code and manual from the history, and are skipped without it.
          fetch-depth: 0
      # For the newer engines and the chart's tools.
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          micromamba-version: 2.9.0-0
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
          generate-run-shell: false
          post-cleanup: none
      - name: Let root use the runner's checkout
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      # The suite `containers` has only run on cgroup v1, and GitHub has v2. The jobs of ci.yml test the official images.
      - run: ./dev test --all --without containers
      - name: Print the logs
        if: failure()
        run: |
          grep --invert-match --no-filename '^(pass)' .planbase/reports/*.log
          find .planbase/reports -path '*/logs/*' -type f -exec tail --verbose --lines 200 {} +
