# Each week, Dependabot opens at most one pull request for each group.
# It cannot see the versions in scripts: ci/clients/run.sh, ci/lib/s3.sh, and Maven's own in .mvn/wrapper.
version: 2
updates:
  # The build, with all of its modules.
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    commit-message:
      prefix: build
    groups:
      build:
        update-types: [minor, patch]
      build-major:
        update-types: [major]
    ignore:
      # The wire types are generated from these jars, so a new version changes what a node advertises.
      - dependency-name: org.apache.kafka:*
      # Both brokers must accept the same subscription patterns, so the version follows Kafka's.
      - dependency-name: com.google.re2j:re2j
      # The test kit is compiled with JUnit 5, so that it runs with 5 and 6.
      - dependency-name: org.junit*
        update-types: [version-update:semver-major]
      # Later versions print a message for AI agents into the output of tests.
      - dependency-name: net.jqwik:jqwik
        versions: ['>= 1.10']

  # The projects that are no modules: clients, examples, and users of a release.
  - package-ecosystem: maven
    directories:
      - /ci/packaging/artifacts/*
      - /ci/bench/embedded
      - /ci/clients/*
      - /ci/packaging/image/testcontainers
      - /sim/examples
      - /sim/examples/libraries
      - /sim/examples/quarkus
    schedule:
      interval: weekly
    commit-message:
      prefix: ci
    groups:
      clients-and-examples:
        patterns: ['*']
    ignore:
      # The checks build Seedlog themselves.
      - dependency-name: dev.seedlog:*
      # Tests name old and new versions of Kafka on purpose, and published figures name theirs.
      - dependency-name: org.apache.kafka:*
      # It must fit the slf4j-api 1.7 that Kafka's jars bring.
      - dependency-name: org.slf4j:slf4j-simple
      # Flink must be the release that its Kafka connector is built for. A new connector shows when to upgrade both.
      - dependency-name: org.apache.flink:flink-clients
        update-types: [version-update:semver-minor, version-update:semver-major]
      - dependency-name: org.apache.flink:flink-connector-base
        update-types: [version-update:semver-minor, version-update:semver-major]
      - dependency-name: org.apache.flink:flink-streaming-java
        update-types: [version-update:semver-minor, version-update:semver-major]
      # The examples cover Spring Boot 3 and 4, each with its own JUnit.
      - dependency-name: org.springframework.boot:*
        update-types: [version-update:semver-major]
      - dependency-name: org.springframework.cloud:*
        update-types: [version-update:semver-major]
      - dependency-name: org.junit*
        update-types: [version-update:semver-minor, version-update:semver-major]

  - package-ecosystem: npm
    directories:
      - /ci/clients/kafkajs
      - /ci/docs/site
    schedule:
      interval: weekly
    commit-message:
      prefix: ci
    groups:
      npm:
        patterns: ['*']

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    commit-message:
      prefix: ci
    groups:
      actions:
        patterns: ['*']

  - package-ecosystem: docker
    directory: /
    schedule:
      interval: weekly
    commit-message:
      prefix: build
    ignore:
      # The image has a JDK with long-term support, and Dependabot would propose each one between.
      - dependency-name: eclipse-temurin
        update-types: [version-update:semver-major]

  - package-ecosystem: docker-compose
    directory: /net-real/cli/src/main/dist/compose
    schedule:
      interval: weekly
    commit-message:
      prefix: build
    groups:
      monitoring:
        patterns: ['*']
