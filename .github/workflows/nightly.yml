name: nightly

on:
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:
    inputs:
      budget:
        description: How long the night is
        default: 3h

permissions:
  contents: read

jobs:
  # On the same engine as verify: a current Docker with control groups of version 2 and AppArmor.
  nightly:
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - uses: actions/setup-go@v7
        with:
          go-version: stable
          cache: false
      # For the image of PostgreSQL 18.
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
      - name: The engine is a current Docker with control groups of version 2 and AppArmor
        run: |
          df -h /
          docker info
          docker info --format '{{.CgroupVersion}} {{.SecurityOptions}}' | grep '^2 .*name=apparmor'
      - name: The checkers against their oracles, on 30 times the full number of small histories and damaged files
        run: mvn -B -ntp -pl checkers test -Dfaultline.scale=30
      # What the night before came to, to tell new failures from ongoing and resolved ones.
      - uses: actions/cache/restore@v5
        with:
          path: results/nightly/nightly.json
          key: nightly-${{ github.run_id }}
          restore-keys: nightly-
      - name: The matrix, until the time is up
        env:
          BUDGET: ${{ inputs.budget || '3h' }}
        run: sudo --preserve-env=JAVA_HOME,PATH,HOME env "PATH=$PATH" ./faultline nightly --budget "$BUDGET"
      # Thousands of pairs: each night goes on where the last one ended.
      - uses: actions/cache/restore@v5
        with:
          path: results/pairs
          key: pairs-${{ github.run_id }}
          restore-keys: pairs-
      - name: Every fault right after every other, a part of them each night
        if: ${{ !cancelled() }}
        run: sudo --preserve-env=JAVA_HOME,PATH,HOME env "PATH=$PATH" ./faultline faults --pairs --budget 45m
      - uses: actions/cache/save@v5
        if: ${{ !cancelled() }}
        with:
          path: results/pairs
          key: pairs-${{ github.run_id }}
      - if: ${{ !cancelled() }}
        run: |
          sudo chown -R "$(id -u):$(id -g)" .
          cat results/nightly/summary.md >> "$GITHUB_STEP_SUMMARY"
      - name: The trial of Faultline itself
        if: ${{ !cancelled() }}
        run: ./faultline trial --seeds 200 --correct 2000
      - uses: actions/cache/save@v5
        if: ${{ !cancelled() }}
        with:
          path: results/nightly/nightly.json
          key: nightly-${{ github.run_id }}
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: night
          path: results/
          retention-days: 30

  shards:
    runs-on: ubuntu-24.04
    outputs:
      numbers: ${{ steps.list.outputs.numbers }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        run: echo "numbers=[$(grep -o '^[0-9]\+' .ci/shards.txt | paste -s -d,)]" >> "$GITHUB_OUTPUT"

  slow:
    needs: shards
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.shards.outputs.numbers) }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - uses: actions/setup-go@v7
        with:
          go-version: stable
          cache: false
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
      - name: One shard of the slow tests
        env:
          SHARD: ${{ matrix.shard }}
        run: sudo --preserve-env=JAVA_HOME,PATH,HOME env "PATH=$PATH" ./faultline verify --required --shard "$SHARD"
      - name: Make the reports readable for the upload
        if: failure()
        run: sudo find /tmp -maxdepth 1 -name 'junit-*' -exec chown -R "$(id -u):$(id -g)" {} + && sudo chown -R "$(id -u):$(id -g)" .
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: shard-${{ matrix.shard }}
          path: |
            /tmp/junit-*/
            **/results/
            **/target/*-reports/
          retention-days: 14

  full-scale:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        java: ['17', '21', '25']
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - uses: actions/setup-go@v7
        with:
          go-version: stable
          cache: false
      - name: The smoke and regular tests, with all their random cases
        run: sudo --preserve-env=JAVA_HOME,PATH,HOME env "PATH=$PATH" ./faultline verify --required -Dfaultline.scale=1
      - name: Make the reports readable for the upload
        if: failure()
        run: sudo find /tmp -maxdepth 1 -name 'junit-*' -exec chown -R "$(id -u):$(id -g)" {} + && sudo chown -R "$(id -u):$(id -g)" .
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: jdk-${{ matrix.java }}
          path: |
            /tmp/junit-*/
            **/results/
            **/target/*-reports/
          retention-days: 14
