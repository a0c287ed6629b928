# Tests every change, and publishes the image and the chart when the version in package.json changes on main.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions: {}

# A newer push cancels a pull request's run, but never a run on main, which may have a version to publish.
concurrency:
  group: ci-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: read
    # The tests install Debian's engines as root, and need Node.js 20. Without an init, ended engines would stay as zombies.
    container:
      image: node:20-bookworm
      options: --init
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
      - run: .ci/run
      - name: Print the logs
        if: failure()
        run: |
          grep --invert-match --no-filename '^(pass)' .planbase/reports/*.log
          find .planbase/reports -path '*/logs/*' -type f -exec tail --verbose --lines 200 {} +

  compose:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
    env:
      AUTH_ISSUER: http://issuer:9000
      COMPOSE_FILE: es-cluster.yml:compose.yml:dev-issuer.yml
      COMPOSE_PROFILES: kibana
    defaults:
      run:
        shell: bash
        working-directory: compose
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - run: ./secrets.sh
      # A step that times out fails, so the logs are printed. A job that times out is only canceled.
      - run: docker compose up -d --build --wait
        timeout-minutes: 20
      - run: docker compose run --rm cli verify
        timeout-minutes: 5
      - name: Print the logs
        if: failure()
        run: |
          docker compose ps --all
          docker compose logs --no-color --timestamps --tail 200

  # compose.yaml in the root, with the official images.
  compose-development:
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      # This fails unless verify passes.
      - run: docker compose up -d --wait
        timeout-minutes: 20
      - name: Read Kibana's data view without a password
        run: |
          curl --silent --show-error --fail http://127.0.0.1:5601/api/data_views/data_view/plans |
            jq --exit-status '.data_view.fields.copay'
      - name: Send the eight queries, now that Kibana has made its own indices
        run: .github/eight-queries.sh http://127.0.0.1:9200
      - name: Start again with the data
        run: |
          docker compose down
          docker compose up -d --wait
          docker compose logs setup | grep 'was already there'
        timeout-minutes: 10
      - name: Print the logs
        if: failure()
        run: |
          docker compose ps --all
          docker compose logs --no-color --timestamps --tail 200

  # The README's first command, with the engines in their official images.
  dev-up:
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      # This fails unless verify passes.
      - run: ./dev up --detach --engines containers
        timeout-minutes: 20
      - run: ./dev console --examples
      - run: .github/eight-queries.sh http://127.0.0.1:17490
      - run: ./dev down
      - name: Print the logs
        if: failure()
        run: |
          docker ps --all
          find .planbase/dev/logs -type f -exec tail --verbose --lines 200 {} +

  # Publishing does not wait for this job, because the image and the chart run on neither system.
  quote:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: macos-15, program: ./dev }
          - { os: windows-2025, program: node cli/planbase }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 15
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - name: Run the quote of quotes/README.md, and compare the tax credit
        run: |
          read -ra words < <(grep -m 1 '^\./dev quote' quotes/README.md)
          credit=$(grep -m 1 '^You may get a tax credit' quotes/README.md)
          ${{ matrix.program }} "${words[@]:1}" | tee quote.txt
          grep -F "$credit" quote.txt

  elasticsearch-9:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - run: sudo sh local/apt-install.sh redis-server rabbitmq-server
      - name: Start the Elasticsearch of compose/
        run: |
          version=$(sed -n 's/^ELASTIC_VERSION=//p' compose/.env)
          docker run --detach --name elasticsearch --publish 127.0.0.1:9200:9200 --memory 4g \
            --env discovery.type=single-node --env xpack.security.enabled=false \
            --env cluster.routing.allocation.disk.threshold_enabled=false \
            "docker.elastic.co/elasticsearch/elasticsearch:$version"
          curl --silent --show-error --fail --retry 60 --retry-delay 3 --retry-all-errors \
            'http://127.0.0.1:9200/_cluster/health?wait_for_status=yellow'
      - run: ./dev test --elasticsearch http://127.0.0.1:9200 search rebuild
      - name: Print the logs
        if: failure()
        run: |
          docker logs --tail 200 elasticsearch
          grep --invert-match --no-filename '^(pass)' .planbase/reports/*.log

  # It skips a version that is published, so a version whose first run failed is published by the run that fixes it.
  publish:
    needs: [test, compose, compose-development, dev-up, elasticsearch-9]
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
      packages: write
    # Two runs must not both find a version missing.
    concurrency: publish
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - run: .github/publish.sh "$(jq --raw-output .version package.json)"
        env:
          GH_TOKEN: ${{ github.token }}
