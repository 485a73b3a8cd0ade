# Builds the package and the image from a tag such as v1.5.0, tries both, and attaches them to a draft release.
name: Release

on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

jobs:
  check:
    uses: ./.github/workflows/ci.yml

  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - name: Check that the tag is the package's version
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - run: npm ci
      - name: Build and try the package
        run: |
          mkdir "$RUNNER_TEMP/release"
          npm pack --pack-destination "$RUNNER_TEMP/release"
          npm install --global --prefix "$RUNNER_TEMP/installed" "$RUNNER_TEMP"/release/nines-*.tgz
          "$RUNNER_TEMP/installed/bin/nines" ask "/budget 99.9 30d 47m" | grep "Over budget"
      - name: Build and try the image
        run: |
          version="${GITHUB_REF_NAME#v}"
          docker build --tag "nines:$version" .
          docker run --rm "nines:$version" node src/main.ts ask "/budget 99.9 30d 47m" | grep "Over budget"
          docker save --output "$RUNNER_TEMP/release/nines-image-$version.tar" "nines:$version"
          gzip "$RUNNER_TEMP"/release/*.tar
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: ${{ runner.temp }}/release

  # It's a job of its own, so that no dependency runs with the right to write.
  draft:
    needs: [check, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" ./nines-* --draft --verify-tag --notes "See CHANGELOG.md for what's new and how to upgrade."
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
