name: Set up the runner
description: Installs the tools that Faultline's own tests need, and caches Maven's downloads.

inputs:
  java:
    description: The version of the JDK.
    default: '17'

runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: ${{ inputs.java }}
    # A saved cache never changes. With setup-java's single key, the shortest job would decide what all others find in it.
    - uses: actions/cache@v6
      with:
        path: ~/.m2/repository
        key: maven-${{ hashFiles('**/pom.xml') }}-${{ github.job }}
        restore-keys: maven-${{ hashFiles('**/pom.xml') }}-
    - uses: actions/setup-go@v7
      with:
        go-version: stable
        cache: false
    # Compose, some linters and the programs of several images come from conda-forge.
    - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
      with:
        init-shell: none
        post-cleanup: none
    - name: Check that Docker uses cgroup v2 and AppArmor
      shell: bash
      run: |
        df -h /
        docker info
        docker info --format '{{.CgroupVersion}} {{.SecurityOptions}}' | grep '^2 .*name=apparmor'
