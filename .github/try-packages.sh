#!/usr/bin/env bash
# try-packages.sh PACKAGES: tries the program's archive and the wheel in that folder, on any system.
# It installs the wheel with `python -m pip`. Run it from the root of the repository.
set -euo pipefail
packages=$1
unpacked=target/unpacked
# The programs must use the page that is inside them.
unset FAULTLINE_SITE

rm -rf "$unpacked"
for archive in "$packages"/faultline-[0-9]*-*; do
  case $archive in
    *.zip) python -m zipfile -e "$archive" "$unpacked" ;;
    *.tar.gz) mkdir -p "$unpacked" && tar -xzf "$archive" -C "$unpacked" ;;
  esac
done
programs=("$unpacked"/*/faultline*)
FAULTLINE_PROGRAM=${programs[0]} python packages/tests/test_commands.py

python -m pip install --no-index "$packages"/*.whl
FAULTLINE_PROGRAM=faultline python packages/tests/test_commands.py
python packages/python/tests/test_calls.py
