# Builds, signs and publishes the release for a tag such as v0.1.0. ci/RELEASING.md lists the secrets and variables.
name: Release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+*']

permissions:
  contents: read

concurrency: release

defaults:
  run:
    shell: bash

jobs:
  # The build runs third-party code, so it has no access to secrets.
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Check that the changelog has a dated section for this version
        run: grep -E "^## ${GITHUB_REF_NAME#v} \([0-9-]{10}\)$" CHANGELOG.md
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: '25'
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: '26'
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3
      - run: .ci/run
      - id: pages
        uses: actions/configure-pages@983d7736d9b0ae728b81ab479565c72886d7745b # v5.0.0
      # The image is built with podman as root.
      - run: sudo --preserve-env env "PATH=$PATH" ci/packaging/release --all "${GITHUB_REF_NAME#v}"
        env:
          SEEDLOG_PROJECT_URL: ${{ github.server_url }}/${{ github.repository }}
          OCI_NAMESPACE: ${{ vars.OCI_NAMESPACE }}
          SITE_BASE: ${{ steps.pages.outputs.base_path }}/
          SITE_SOURCE_URL: ${{ github.server_url }}/${{ github.repository }}/blob/${{ github.sha }}
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: release
          path: target/release
      - run: mkdir site && tar -xzf target/release/*-site.tar.gz -C site
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        with:
          path: site

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    permissions:
      contents: write
      id-token: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: release
          path: target/release
      - uses: sigstore/cosign-installer@6f9f17788090df1f26f669e9d70d6ae9567deba6 # v4.1.2
      - name: Sign the checksums and the Maven artifacts
        run: |
          gpg --batch --import <<<"$GPG_PRIVATE_KEY"
          ci/packaging/sign
        env:
          GPG_PRIVATE_KEY: ${{ secrets.GPG_PRIVATE_KEY }}
          GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}
      - name: Upload the Maven artifacts
        run: >-
          curl --fail-with-body --header "Authorization: Bearer $MAVEN_TOKEN"
          --form bundle=@target/release/maven-bundle.zip "$MAVEN_UPLOAD_URL"
        env:
          MAVEN_TOKEN: ${{ secrets.MAVEN_TOKEN }}
          MAVEN_UPLOAD_URL: ${{ vars.MAVEN_UPLOAD_URL }}
      - name: Push and sign the image and the chart
        run: |
          version=${GITHUB_REF_NAME#v}
          docker login --username "$OCI_USERNAME" --password-stdin "${OCI_NAMESPACE%%/*}" <<<"$OCI_PASSWORD"
          skopeo copy --digestfile digest "oci-archive:target/release/seedlog-$version-image.tar" \
            "docker://$OCI_NAMESPACE/seedlog:$version"
          cosign sign --yes "$OCI_NAMESPACE/seedlog@$(<digest)"
          helm push "target/release/seedlog-$version-chart.tgz" "oci://$OCI_NAMESPACE/charts" 2>&1 | tee pushed
          cosign sign --yes "$OCI_NAMESPACE/charts/seedlog@$(sed -n 's/^Digest: //p' pushed)"
        env:
          OCI_NAMESPACE: ${{ vars.OCI_NAMESPACE }}
          OCI_USERNAME: ${{ secrets.OCI_USERNAME }}
          OCI_PASSWORD: ${{ secrets.OCI_PASSWORD }}
      - name: Create the GitHub release
        run: |
          awk -v version="${GITHUB_REF_NAME#v}" '/^## / { wanted = $2 == version; next } wanted' CHANGELOG.md >notes.md
          options=(--verify-tag --notes-file notes.md)
          [[ $GITHUB_REF_NAME != *-* ]] || options+=(--prerelease)
          gh release create "$GITHUB_REF_NAME" "${options[@]}" target/release/{seedlog-*,python/*,SHA256SUMS*}
        env:
          GH_TOKEN: ${{ github.token }}

  # A separate job can be repeated after a failure, without uploading the other artifacts again.
  packages:
    needs: publish
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment: release
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: release
          path: release
      - name: Publish the pytest plugin
        uses: pypa/gh-action-pypi-publish@ed0c53931b1dc9bd32cbe73a98c7f6766f8a527e # v1.13.0
        with:
          packages-dir: release/python
          skip-existing: true
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: '26'
      - name: Publish the npm package
        run: |
          tag=latest
          [[ $GITHUB_REF_NAME != *-* ]] || tag=next
          registry=$(npm config get registry)
          npm config set "${registry#*:}:_authToken" "$NPM_TOKEN"
          npm publish --tag "$tag" "./release/seedlog-test-${GITHUB_REF_NAME#v}.tgz"
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}

  site:
    needs: publish
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment: github-pages
    permissions:
      pages: write
      id-token: write
    steps:
      - uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
