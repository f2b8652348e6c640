#!/usr/bin/env bash
# Checks Python files with flake8, and those outside of test/ also with mypy, which wants every function
# annotated. The files that .ci/older-python-files lists are left out.
set -euo pipefail
cd "$(dirname "$0")/.."

newer() {
  git ls-files --cached --others --exclude-standard -- "$@" | grep -vxF -f .ci/older-python-files |
    while read -r file; do [ -L "$file" ] || echo "$file"; done
}
mapfile -t files < <(newer '*.py')
mapfile -t typed < <(newer '*.py' ':!test')

# Debian's own, whatever Python comes first on the PATH. Snakemake gives its scripts the variable
# `snakemake`: flake8 is told of it, and finds all other names that are not defined.
python=/usr/bin/python3
status=0
if [ ${#files[@]} -gt 0 ]; then
  "$python" -m flake8 --max-line-length=110 --builtins=snakemake "${files[@]}" || status=1
fi
if [ ${#typed[@]} -gt 0 ]; then
  MYPYPATH=python "$python" -m mypy --disallow-untyped-defs --ignore-missing-imports --follow-imports=silent \
    --namespace-packages --explicit-package-bases --disable-error-code=name-defined \
    --cache-dir=/dev/null --no-error-summary "${typed[@]}" || status=1
fi
echo "check-python.sh: checked ${#files[@]} files, ${#typed[@]} of them also by type"
exit $status
