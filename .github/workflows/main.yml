# Every change is tested. A tag vVERSION makes a release with its packages.
# A release and a push to main publish the site, if GitHub Pages is switched on.
# Started by hand, it builds the packages without releasing them, and on main publishes the site.
name: Test and release

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

env:
  CARGO_INCREMENTAL: "0"
  # As `rust-version` in Cargo.toml.
  RUST_VERSION: "1.100"

jobs:
  # The stages of `.ci/run`, side by side. Stages that share a build share a job.
  test:
    strategy:
      fail-fast: false
      matrix:
        stages: [unit full release, tidy format lint no-std, wasm page browser]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    env:
      # The page has a job to itself here, so there is time to test the one that is released.
      FAULTLINE_RELEASE_PAGE: "1"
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
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ strategy.job-index }}
          save-if: ${{ github.ref == 'refs/heads/main' }}
      - run: cargo xtask test ${{ matrix.stages }}

  site:
    if: github.ref_type == 'tag' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: The tag is the version
        if: github.ref_type == 'tag'
        run: grep -Fx "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
      - run: |
          rustup toolchain install "$RUST_VERSION" --no-self-update
          rustup default "$RUST_VERSION"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: cargo xtask check-packages site html npm
      - uses: actions/upload-artifact@v7
        with:
          name: packages-site
          path: target/packages/faultline*
          if-no-files-found: error
      - name: Pass on the engine for JavaScript, since the image for Linux has no npm to fetch it
        uses: actions/upload-artifact@v7
        with:
          name: quickjs
          path: tests/page/node_modules/quickjs-wasi/quickjs.wasm
          if-no-files-found: error

  program:
    needs: site
    strategy:
      fail-fast: false
      matrix:
        # publish-release.sh lists the same systems.
        include:
          - { system: linux-x86_64, runner: ubuntu-24.04 }
          - { system: linux-aarch64, runner: ubuntu-24.04-arm }
          - { system: macos-aarch64, runner: macos-26 }
          # macOS 26 is the last version for Intel processors.
          - { system: macos-x86_64, runner: macos-26-intel }
          - { system: windows-x86_64, runner: windows-2025 }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    env:
      FAULTLINE_SITE: target/ready-site
      FAULTLINE_QUICKJS: target/downloads/quickjs.wasm
      # So that the program needs no library of Visual C++.
      CARGO_TARGET_X86_64_PC_WINDOWS_MSVC_RUSTFLAGS: -C target-feature=+crt-static
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-python@v7
        with:
          python-version: "3.13"
      - uses: actions/download-artifact@v8
        with:
          name: packages-site
          path: target/downloads
      - uses: actions/download-artifact@v8
        with:
          name: quickjs
          path: target/downloads
      - run: python -m zipfile -e target/downloads/faultline-site-*.zip "$FAULTLINE_SITE"
      - run: |
          rustup toolchain install "$RUST_VERSION" --no-self-update
          rustup default "$RUST_VERSION"
      - if: runner.os != 'Linux'
        run: cargo xtask package program wheel
      - name: Package with glibc 2.28, which older clusters have
        if: runner.os == 'Linux'
        run: >-
          docker run --rm --user "$(id -u):$(id -g)" --volume "$HOME:$HOME" --workdir "$PWD"
          --env HOME --env FAULTLINE_SITE --env FAULTLINE_QUICKJS
          "quay.io/pypa/manylinux_2_28_$(uname -m)"
          bash -c "PATH=$HOME/.cargo/bin:\$PATH cargo xtask package program wheel"
      - name: Try the archive and the wheel, with the page and the engine that are inside
        run: bash .github/try-packages.sh target/packages
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ matrix.system }}
          path: target/packages/faultline*
          if-no-files-found: error

  release:
    # It waits for all systems, and goes on without those that have failed.
    needs: [test, site, program]
    if: >-
      !cancelled() && github.ref_type == 'tag'
      && needs.test.result == 'success' && needs.site.result == 'success'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          sparse-checkout: .github
      - uses: actions/download-artifact@v8
        with:
          pattern: packages-*
          merge-multiple: true
          path: downloads
      - name: Make the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          DOCS: ${{ github.server_url }}/${{ github.repository }}/blob/${{ github.ref_name }}/docs
        run: bash .github/publish-release.sh "$GITHUB_REF_NAME" downloads "$DOCS"

  pages:
    needs: [test, release]
    # Without a condition, a job that was skipped or a system that has failed would skip this too.
    if: >-
      !cancelled() && needs.test.result == 'success'
      && (needs.release.result == 'success' || github.ref == 'refs/heads/main')
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      actions: write
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          sparse-checkout: .github
      - env:
          GH_TOKEN: ${{ github.token }}
        run: bash .github/request-pages.sh "$GITHUB_REPOSITORY" "$GITHUB_REF_TYPE" "$GITHUB_SHA"
