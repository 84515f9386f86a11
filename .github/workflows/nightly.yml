# What takes too long for every change. Each job is a command that can be run by hand.
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  nightly:
    strategy:
      fail-fast: false
      matrix:
        part: [protocols, consensus, tests, serve, trunk]
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: rustup update stable --no-self-update
      - name: Install WebKit, whose journey would be skipped
        if: matrix.part == 'tests'
        run: sudo apt-get update && sudo apt-get install --yes webkit2gtk-driver xvfb
      - run: cargo xtask nightly ${{ matrix.part }}
