# Publishes the sites of main and of all releases. "Test and release" starts it, always on main.
name: Publish the site

on:
  workflow_dispatch:
    inputs:
      commit:
        description: The commit of main to publish, if not the latest

concurrency: pages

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
  # A deployment replaces all pages, so that of a release needs the site of main too.
  main-site:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          ref: ${{ inputs.commit || 'main' }}
      - run: |
          rustup toolchain install "$RUST_VERSION" --no-self-update
          rustup default "$RUST_VERSION"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: cargo xtask package site
      - uses: actions/upload-artifact@v7
        with:
          name: main-site
          path: target/packages/faultline-site-*.zip
          if-no-files-found: error

  pages:
    needs: main-site
    # A release, which names no commit, is published even if main does not build.
    if: ${{ !cancelled() && (needs.main-site.result == 'success' || !inputs.commit) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          sparse-checkout: .github
      - if: needs.main-site.result == 'success'
        uses: actions/download-artifact@v8
        with:
          name: main-site
          path: downloads
      - if: needs.main-site.result == 'success'
        run: |
          python3 -m zipfile -e downloads/faultline-site-*.zip main
          echo "MAIN_SITE=main" >>"$GITHUB_ENV"
      - name: Fetch the site of every release
        env:
          GH_TOKEN: ${{ github.token }}
        run: >-
          gh api --paginate "repos/$GITHUB_REPOSITORY/releases"
          --jq '.[] | select(any(.assets[]; .name | startswith("faultline-site-"))) | .tag_name'
          | xargs -I TAG gh release download TAG --pattern 'faultline-site-*.zip' --dir sites
      - run: bash .github/assemble-pages.sh sites pages "${MAIN_SITE:-}"
      - uses: actions/upload-pages-artifact@v5
        with:
          path: pages
      - id: deployment
        uses: actions/deploy-pages@v5
