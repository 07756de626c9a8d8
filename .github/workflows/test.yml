---
# What only a machine with internet access can show: the official downloads, and the distributions' own images.
name: test

"on":
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        include:
          - {name: make test, image: "", command: make test}
          - {name: slower checks and seven hosts, image: "", command: tools/test checks package main}
          - {name: default scenario on Ubuntu, image: "ubuntu:24.04", command: tools/molecule test}
          - {name: default scenario on Rocky Linux, image: "rockylinux/rockylinux:9", command: tools/molecule test}
    env:
      KRAFTOPS_IMAGE: ${{ matrix.image }}
      # Otherwise, if an official address does not answer, the tests would quietly run builds from package registries.
      KRAFTOPS_SOURCE: official
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the tests compare with earlier releases
          persist-credentials: false

      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version

      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "25"}

      - name: Allow seven hosts with systemd
        run: sudo sysctl fs.inotify.max_user_instances=1024

      - name: Download the official releases
        run: make artifacts

      - name: Run the tests
        run: ${{ matrix.command }}

      - name: Keep the output of each step
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs-${{ strategy.job-index }}
          path: ~/.cache/kraftops.kafka/run/test/*.log
          if-no-files-found: ignore
          include-hidden-files: true
