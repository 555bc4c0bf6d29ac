name: nightly
on:
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  nightly:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: '17'}
      - uses: OWNER/faultline/.github/actions/run@main
        with:
          command: nightly
          arguments: compose.yaml --budget 2h
        env:
          # The text of the file variables.env, if init has written one.
          FAULTLINE_SECRETS: ${{ secrets.FAULTLINE_SECRETS }}
