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

env:
  # As `rust-version` in Cargo.toml.
  RUST_VERSION: "1.100"

jobs:
  nightly:
    strategy:
      fail-fast: false
      matrix:
        part:
          [protocols, consensus, checker, tests, generators, guides, serve, trunk, fuzz]
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: |
          rustup toolchain install "$RUST_VERSION" --no-self-update
          rustup default "$RUST_VERSION"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Install WebKit, whose tests would be skipped
        if: matrix.part == 'tests'
        run: sudo apt-get update && sudo apt-get install --yes webkit2gtk-driver xvfb
      - if: matrix.part == 'generators'
        run: sudo apt-get update && sudo apt-get install --yes hugo jekyll poppler-utils
      - run: cargo xtask nightly ${{ matrix.part }}

  other-systems:
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-26, windows-2025]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: |
          rustup toolchain install "$RUST_VERSION" --no-self-update
          rustup default "$RUST_VERSION"
      - run: cargo test --no-fail-fast
