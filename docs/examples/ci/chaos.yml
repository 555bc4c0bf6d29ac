name: chaos
on: [pull_request]
jobs:
  chaos:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: '17'}
      - name: Install Faultline
        run: |
          mkdir "$RUNNER_TEMP/faultline"
          curl -fsSL "${{ vars.FAULTLINE_ARCHIVE_URL }}" | tar -xz --strip-components=1 -C "$RUNNER_TEMP/faultline"
          echo "$RUNNER_TEMP/faultline/bin" >> "$GITHUB_PATH"
      - run: >-
          faultline run --system compose.yaml --workload set --faults partition,kill --time-limit 60
          --junit results/junit.xml --summary "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v6
        if: ${{ !cancelled() }}
        with: {name: faultline-results, path: results/}
