name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 90 # a change to a shared file runs all slow tests
    # The tests need Debian's packages, and root for network namespaces and loop devices.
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
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports
          path: '**/target/surefire-reports'

  # Installs the kit as a user would, and tests a Spring Boot project with it. On 17 the brokers are child processes.
  test-kit:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-15]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
    steps:
      - run: git config --global core.longpaths true
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: java17
        uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: build/install-library -B -ntp
      - name: Test on Java 25
        run: proof/conformance/outside-project "$JAVA_HOME" 4.2.0
      - name: Test Avro on Java 25 and 17
        env:
          EXAMPLE: examples/spring-boot/avro
          JAVA_17: ${{ steps.java17.outputs.path }}
        run: |
          proof/conformance/outside-project "$JAVA_HOME" 4.2.0
          proof/conformance/outside-project "$JAVA_17" 3.5.16
