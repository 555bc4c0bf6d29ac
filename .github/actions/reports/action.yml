name: Upload the reports
description: Uploads the reports of Faultline's own tests, and the directories that failed tests have kept.

inputs:
  name:
    description: The name of the artifact. Each job of a workflow needs its own.
    required: true

runs:
  using: composite
  steps:
    # The upload itself would follow symbolic links, and fail on root's files or on a colon in a name.
    - shell: bash
      run: |
        shopt -s nullglob
        sudo tar -czf "$RUNNER_TEMP/reports.tar.gz" --ignore-failed-read results {harness,workloads}/results /tmp/junit-* \
          {*,*/*,*/*/*}/target/{*-reports,screenshots*} || (($? == 1)) # 1 means that a file changed meanwhile.
    - uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.name }}
        path: ${{ runner.temp }}/reports.tar.gz
        retention-days: 14
