name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/run

  macos:
    runs-on: macos-15
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      # /bin/bash is the system's bash 3.2.
      - run: /bin/bash bin/seedlog --version
      - run: /bin/bash bin/seedlog sim --seeds 1..3
      - run: /bin/bash bin/plant ACKNOWLEDGED_TOO_EARLY specs/tour/replication.edn
      - run: /bin/bash mvnw -B -ntp verify

  windows:
    runs-on: windows-2025
    timeout-minutes: 40
    defaults:
      run:
        shell: cmd
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - run: bin\seedlog.cmd sim --seeds 1..3
      - name: Test the real environment, the commands and the test kit
        run: >-
          .\mvnw.cmd -B -ntp package -DexcludedGroups=slow -Dsurefire.failIfNoSpecifiedTests=false
          "-Dtest=dev/seedlog/real/**/*Test,**/cli/**/*Test,**/testkit/*Test,**/app/*Test"
