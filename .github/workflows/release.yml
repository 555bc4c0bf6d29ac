name: release

# A tag such as v0.4.0 runs the release set. If that passes, the workflow drafts a release, which a maintainer then publishes.
on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  release-set:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - name: Build the images and run the release set
        run: .ci/as-root ./faultline verify --required --release
      - uses: ./.github/actions/reports
        if: always()
        with:
          name: release-set

  release:
    needs: release-set
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '17'
      - name: Build the archive and the Maven repository
        id: build
        run: |
          archive=$(.ci/release "${GITHUB_REF_NAME#v}" --url "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY")
          echo "archive=$archive" >> "$GITHUB_OUTPUT"
      - name: Test etcd with the archive
        uses: ./.github/actions/run
        with:
          archive: ${{ steps.build.outputs.archive }}
          arguments: --system etcd --faults partition,kill --time-limit 60
      - name: Draft the release
        env:
          ARCHIVE: ${{ steps.build.outputs.archive }}
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
        run: |
          awk '/^## / { sections++; next } sections == 1' CHANGELOG.md > "$RUNNER_TEMP/notes.md"
          gh release create "$GITHUB_REF_NAME" "$ARCHIVE" "$ARCHIVE.sha256" "${ARCHIVE%.tar.gz}"-maven.zip{,.sha256} --draft --verify-tag \
            --title "Faultline ${GITHUB_REF_NAME#v}" --notes-file "$RUNNER_TEMP/notes.md"
