# GitHub hosts this runner, but the pinned actionlint does not know it yet.
self-hosted-runner:
  labels: [ubuntu-26.04]
