name: Faultline
description: Runs a chaos test, publishes its summary and report, and keeps its history and Faultline's build and images in the cache. The runner needs Linux, Docker and Java 17 or newer.

inputs:
  arguments:
    description: The arguments of the command, such as a file with named tests, but not --results, --junit and --summary. Quotes group words, and nothing is expanded. Without arguments, the named tests in the workspace run.
    default: ''
  command:
    description: The command, which is run, hunt or nightly.
    default: run
  archive:
    description: The URL or path of a release's archive. Without it, the action builds Faultline from its own sources with Maven.
    default: ''
  sha256:
    description: The checksum of the archive. A URL needs it.
    default: ''
  results:
    description: The directory for the runs, their reports and junit.xml.
    default: results
  artifact:
    description: The name under which the results are uploaded. Each job of a workflow needs its own.
    default: faultline-results

outputs:
  exit-code:
    description: The command's exit code. For a run, 0 is VALID, 1 is INVALID and 2 is UNKNOWN, unless --expect names a verdict.
    value: ${{ steps.test.outputs.exit-code }}

runs:
  using: composite
  steps:
    # A cache key cannot hold a comma, but these names can.
    - id: key
      shell: bash
      env:
        NAME: ${{ github.workflow }}/${{ github.job }}/${{ inputs.artifact }}
      run: echo "prefix=faultline-history-$(sha256sum <<<"$NAME" | cut -c1-16)-" >> "$GITHUB_OUTPUT"
    # A cache entry cannot change, so each attempt saves its own, and the prefix restores the newest.
    - id: history
      uses: actions/cache/restore@v6
      with:
        path: ${{ inputs.results }}/test-history.jsonl
        key: ${{ steps.key.outputs.prefix }}${{ github.run_id }}-${{ github.run_attempt }}
        restore-keys: ${{ steps.key.outputs.prefix }}
    - if: ${{ inputs.archive == '' }}
      id: sources
      shell: bash
      run: exec "$GITHUB_ACTION_PATH/build-key"
    - if: ${{ inputs.archive == '' }}
      id: build
      uses: actions/cache/restore@v6
      with:
        path: |
          ${{ steps.sources.outputs.target }}/lib
          ${{ steps.sources.outputs.target }}/workloads-*.jar
          ${{ steps.sources.outputs.target }}/faultline.stamp
        key: ${{ steps.sources.outputs.key }}
    # Without the cache the images are built, so its failures do not fail the job.
    - id: images
      uses: actions/cache/restore@v6
      with:
        path: ${{ runner.temp }}/faultline-images.tar
        key: images-${{ runner.arch }}-${{ steps.key.outputs.prefix }}
        restore-keys: images-${{ runner.arch }}-${{ steps.key.outputs.prefix }}
    - shell: bash
      continue-on-error: true
      run: exec "$GITHUB_ACTION_PATH/images" load "$RUNNER_TEMP/faultline-images.tar"
    # The inputs travel in variables. In the text of a script, a shell would execute them.
    - id: test
      shell: bash
      env:
        INPUT_ARGUMENTS: ${{ inputs.arguments }}
        INPUT_COMMAND: ${{ inputs.command }}
        INPUT_ARCHIVE: ${{ inputs.archive }}
        INPUT_SHA256: ${{ inputs.sha256 }}
        INPUT_RESULTS: ${{ inputs.results }}
      run: exec "$GITHUB_ACTION_PATH/run-test"
    - if: ${{ always() && steps.test.outputs.work != '' }}
      shell: bash
      env:
        INPUT_COMMAND: ${{ inputs.command }}
        INPUT_RESULTS: ${{ inputs.results }}
        WORK: ${{ steps.test.outputs.work }}
        EXIT_CODE: ${{ steps.test.outputs.exit-code }}
      run: exec "$GITHUB_ACTION_PATH/publish"
    # The test has no exit code if it refused its inputs. A cancelled job must not make its failures known.
    - if: ${{ !cancelled() && steps.test.outputs.exit-code != '' }}
      uses: actions/cache/save@v6
      with:
        path: ${{ inputs.results }}/test-history.jsonl
        key: ${{ steps.history.outputs.cache-primary-key }}
    # Only a verdict shows that the build is complete.
    - if: ${{ !cancelled() && inputs.archive == '' && steps.build.outputs.cache-hit != 'true' && steps.test.outputs.exit-code != '' && steps.test.outputs.exit-code <= 2 }}
      uses: actions/cache/save@v6
      with:
        path: |
          ${{ steps.sources.outputs.target }}/lib
          ${{ steps.sources.outputs.target }}/workloads-*.jar
          ${{ steps.sources.outputs.target }}/faultline.stamp
        key: ${{ steps.sources.outputs.key }}
    - if: ${{ !cancelled() && steps.test.outputs.exit-code != '' }}
      id: built
      shell: bash
      continue-on-error: true
      env:
        PREFIX: images-${{ runner.arch }}-${{ steps.key.outputs.prefix }}
        RESTORED: ${{ steps.images.outputs.cache-matched-key }}
      run: exec "$GITHUB_ACTION_PATH/images" save "$RUNNER_TEMP/faultline-images.tar" "$PREFIX"
    - if: ${{ !cancelled() && steps.built.outputs.key != '' }}
      uses: actions/cache/save@v6
      with:
        path: ${{ runner.temp }}/faultline-images.tar
        key: ${{ steps.built.outputs.key }}
    # A job that times out counts as cancelled. An older release leaves unmasked captures among the results, and each link would become a copy.
    - if: ${{ always() && steps.test.outputs.work != '' }}
      id: upload
      uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.artifact }}
        path: |
          ${{ inputs.results }}
          !${{ inputs.results }}/**/captures/**
          !${{ inputs.results }}/current/**
          !${{ inputs.results }}/*/current/**
          !${{ inputs.results }}/*/latest/**
    - if: ${{ always() && steps.upload.outputs.artifact-url != '' }}
      shell: bash
      env:
        URL: ${{ steps.upload.outputs.artifact-url }}
      run: printf '[Download the reports](%s)\n' "$URL" >> "$GITHUB_STEP_SUMMARY"
