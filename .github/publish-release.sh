#!/usr/bin/env bash
# publish-release.sh TAG PACKAGES DOCS: makes the release of a tag from the files in PACKAGES, and
# links its notes to the manual at the address DOCS. The notes name the systems whose job has failed.
# When such a job is run again, this script runs again too, and adds the packages to the release.
set -euo pipefail
tag=$1
cd "$2"
docs=$3

systems=(linux-x86_64 linux-aarch64 macos-aarch64 macos-x86_64 windows-x86_64)
missing=()
for system in "${systems[@]}"; do
  compgen -G "faultline-${tag#v}-$system.*" >/dev/null || missing+=("$system")
done
if [[ ${#missing[@]} -eq ${#systems[@]} ]]; then
  echo "::error::The program was built for no system, so there is no release."
  exit 1
fi

notes="[Which package to take]($docs/install.md) · [What has changed]($docs/CHANGELOG.md)"
if [[ ${#missing[@]} -gt 0 ]]; then
  warning="The program and the wheel are missing for: ${missing[*]}."
  echo "::warning::$warning Run the failed jobs again to add them."
  notes+=$'\n\n'"$warning"
fi

sha256sum faultline* >SHA256SUMS
if gh release view "$tag" >/dev/null 2>&1; then
  gh release upload "$tag" --clobber faultline* SHA256SUMS
  gh release edit "$tag" --draft=false --notes "$notes"
else
  is_prerelease=false
  if [[ $tag == *-* ]]; then is_prerelease=true; fi
  gh release create "$tag" --verify-tag --prerelease="$is_prerelease" --notes "$notes" \
    faultline* SHA256SUMS
fi
