#!/usr/bin/env bash
# request-pages.sh REPOSITORY branch|tag COMMIT: starts the workflow that publishes the site, or
# says how to switch GitHub Pages on.
#
# That workflow runs on main even for a release. If a commit has been deployed before, Pages reports
# success for a deployment from its tag, but goes on serving the earlier one:
# https://github.com/actions/deploy-pages/issues/383
set -euo pipefail
repository=$1
ref_type=$2
commit=$3

if [[ $(gh api "repos/$repository/pages" --jq .build_type) != workflow ]]; then
  echo "::notice::The site is not published. To publish it, choose GitHub Actions as the source" \
    "under Settings, Pages."
  exit 0
fi
request=(workflow run pages.yml --repo "$repository" --ref main)
# The branch may have moved on to a commit that has not been tested yet.
if [[ $ref_type == branch ]]; then request+=(--raw-field "commit=$commit"); fi
gh "${request[@]}"
