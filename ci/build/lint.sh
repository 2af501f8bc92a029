#!/usr/bin/env bash
# Checks the Python and JavaScript files that ci/build/lint/exempt.txt does not list, including untracked files.
#
#                all files   files other than tests, which need type annotations
#   Python       ruff        mypy
#   JavaScript   oxlint      tsc, with the types in JSDoc comments
#
# The first run installs the tools in target/. Their configuration is in ci/build/lint.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh

CONFIG=ci/build/lint NODE_TOOLS=target/lint-node RUFF=0.16.9 MYPY=2.3.0
TEST='(^|/)(tests?/|test_[^/]*$|conftest\.py$)|_test\.py$|\.(test|spec)\.[^/.]+$'
failures=()

exempt_files() { sed '/^#/d' $CONFIG/exempt.txt; }

# new_files EXTENSIONS INTERPRETER: prints the files that are not exempt, and have such an extension or first line
new_files() {
    local file
    {
        git -c core.quotePath=false ls-files --cached --others --exclude-standard | grep -E "\.($1)$"
        git -c core.quotePath=false grep --untracked -nIE "^#!.*[/ ]$2" | sed -n 's/:1:#!.*//p'
    } | sort -u | grep -vxFf <(exempt_files) | while read -r file; do
        [[ ! -f $file ]] || echo "$file"
    done
}

without_tests() { printf '%s\n' "$@" | grep -vE "$TEST"; }

check_exempt_files() {
    local file
    while read -r file; do
        [[ -f $file ]] || failures+=("$file does not exist; remove it from $CONFIG/exempt.txt")
    done < <(exempt_files)
}

check_python() {
    local files file
    mapfile -t files < <(new_files 'pyi?' python)
    ((${#files[@]} > 0)) || return 0
    use_conda "ruff-$RUFF-mypy-$MYPY" "ruff=$RUFF" "mypy=$MYPY"
    ruff check --quiet --no-cache --config $CONFIG/ruff.toml "${files[@]}" || failures+=(ruff)
    # Each file has its own run, because scripts in different folders can have the same module name.
    while read -r file; do
        MYPYPATH=sim/python mypy --config-file $CONFIG/mypy.ini --cache-dir target/mypy-cache --no-error-summary "$file" \
            || failures+=("mypy: $file")
    done < <(without_tests "${files[@]}")
    echo "checked ${#files[@]} Python files"
}

install_node_tools() {
    require_nodejs
    mkdir -p $NODE_TOOLS
    cp $CONFIG/{package.json,package-lock.json,tsconfig.json} $NODE_TOOLS/
    ! cmp -s $NODE_TOOLS/{package-lock.json,installed} || return 0
    npm ci --prefix $NODE_TOOLS --ignore-scripts --no-audit --no-fund --loglevel=error >&2
    cp $NODE_TOOLS/{package-lock.json,installed}
}

# tsc also checks the files that a new file imports, so this drops the errors in exempt files.
check_javascript_types() {
    local output
    printf '{ "extends": "./tsconfig.json", "files": [%s] }\n' "$(printf '"../../%s",' "$@")" >$NODE_TOOLS/files.json
    output=$($NODE_TOOLS/node_modules/.bin/tsc --project $NODE_TOOLS/files.json --pretty false 2>&1) && return
    [[ -n $output ]] && awk -F'(' 'NR == FNR { exempt[$0]; next }
        !/^ / { is_reported = !($1 in exempt) }
        is_reported { print; status = 1 }
        END { exit status }' <(exempt_files) - <<<"$output"
}

check_javascript() {
    local files sources
    mapfile -t files < <(new_files '[cm]?[jt]s|[jt]sx' node)
    ((${#files[@]} > 0)) || return 0
    install_node_tools
    $NODE_TOOLS/node_modules/.bin/oxlint --config $CONFIG/oxlint.json --deny-warnings --format unix "${files[@]}" \
        || failures+=(oxlint)
    mapfile -t sources < <(without_tests "${files[@]}")
    ((${#sources[@]} == 0)) || check_javascript_types "${sources[@]}" || failures+=(tsc)
    echo "checked ${#files[@]} JavaScript files"
}

git rev-parse --git-dir >/dev/null || fail "this check lists the files with Git"
check_exempt_files
check_python
check_javascript
((${#failures[@]} == 0)) || fail "$(printf '\n  %s' "${failures[@]}")"
echo "ok: lint"
