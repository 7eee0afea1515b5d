name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  slices:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        shell: bash
        run: |
          names=$(.ci/slice --list | jq -cRn '[inputs | split(" ")[0]]')
          echo "names=$names" >> "$GITHUB_OUTPUT"

  # The slices run without the linters and checkers, so one more job runs those, with the whole of verify.
  tests:
    needs: slices
    strategy:
      fail-fast: false
      matrix:
        slice: ${{ fromJSON(needs.slices.outputs.names) }}
        include:
          - slice: verify
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: node:26-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory "$PWD"
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - if: matrix.slice == 'verify'
        run: .ci/run --all
      - if: matrix.slice != 'verify'
        run: .ci/slice "$SLICE"
        env:
          SLICE: ${{ matrix.slice }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-${{ matrix.slice }}
          path: '**/target/surefire-reports'

  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: docker build .

  site:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: build/site/make
      - uses: actions/upload-artifact@v7
        with:
          name: site
          path: target/site

  # Far more seeds than the slice has time for. A release does not wait for them.
  more-seeds:
    if: github.event_name != 'push'
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # Each run begins behind the seeds of the run before.
      - run: proof/simulator/run --keep-going --first "$((GITHUB_RUN_NUMBER * 1000000))" --seeds 2000
