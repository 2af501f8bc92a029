#!/usr/bin/env bash
# Checks ci/full with a small table: a failure, a time limit and an interruption each get their row, and leave no process.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export SEEDLOG_CI_CHECKS=$work/checks.tsv SEEDLOG_CI_LOGS=$work/logs SEEDLOG_CI_SETUP_SECONDS=1
printf '%s\t%s\t%s\n' red 1 'false; true' endless 0 'tail -f /dev/null' green 1 true \
    waiting 1 "timeout 600 tail -f $work/checks.tsv & echo >$work/started; wait" >"$SEEDLOG_CI_CHECKS"
mkfifo "$work/started"

# expect_rows ROW...: the output ends with these names and results
expect_rows() {
    local got
    got=$(tail -n $# "$work/out" | sed -E 's/ +([0-9]+ .*|- *)$//; s/ +/ /g')
    [[ $got == "$(printf '%s\n' "$@")" ]] || fail "expected the rows $*, but got: $(cat "$work/out")"
}

export SEEDLOG_CI_OPEN_PLANS=$work
echo '{:violation "hot-loop"}' >"$work/seed-7.edn"
ci/full green >"$work/out" || fail "an open plan fails ci/full"
grep -q '^known failure: hot-loop in .*/seed-7.edn$' "$work/out" || fail "an open plan is not listed"
rm "$work/seed-7.edn"

ci/full green >"$work/out" || fail "a green check fails ci/full"
expect_rows 'green passed'

! ci/full red endless 'gr*' >"$work/out" || fail "a red check does not fail ci/full"
expect_rows 'red FAILED' 'endless TIMED OUT' 'green passed'

export SEEDLOG_CI_RECORD=$work/record.tsv
{ echo '# Results' && printf '%s\tpassed\t2001-01-01\t-\t1\n' gone red waiting; } >"$SEEDLOG_CI_RECORD"
! ci/full --record red green >"$work/out" || fail "a red check does not fail ci/full --record"
[[ $(cut -f1,2 "$SEEDLOG_CI_RECORD" | tr '\t' ' ' | paste -sd,) == '# Results,red FAILED,green passed,waiting passed' ]] \
    || fail "the record is: $(cat "$SEEDLOG_CI_RECORD")"

printf '%s\t%s\t%s\n' old 1 true long 9 true new 1 true >>"$SEEDLOG_CI_CHECKS"
printf 'old\tpassed\t2001-01-01\t-\t1\n' >>"$SEEDLOG_CI_RECORD"
ci/full --stalest 5 old long new >"$work/out" || fail "green checks fail ci/full --stalest"
expect_rows 'new passed' 'old passed'
ci/full --stalest 10 long old new >"$work/out" || fail "a resumed run fails"
expect_rows 'name result seconds log' 'long passed'

printf 'model\t1\ttrue\tLICENSE\n' >>"$SEEDLOG_CI_CHECKS"
ci/full --record model >"$work/out" && ci/full model green >"$work/out" || fail "an unchanged check fails ci/full"
expect_rows 'model unchanged' 'green passed'
sed -i 's/LICENSE/NOTICE/' "$SEEDLOG_CI_CHECKS"
ci/full model >"$work/out"
expect_rows 'model passed'

printf '%s\t1\t%s\n' builder "build_once it mkdir $work/built" user "build_once it false" >>"$SEEDLOG_CI_CHECKS"
ci/full builder user >"$work/out" || fail "two checks do not share a build"
! ci/full user >"$work/out" || fail "a build is shared with a later run"

ci/full green waiting red >"$work/out" &
read -r <"$work/started"
kill $!
! wait $! || fail "an interruption does not fail ci/full"
expect_rows 'green passed' 'waiting interrupted' 'red not run'
! pgrep -f "tail -f $work" || fail "an interrupted check has left a process"

! ci/full purple 2>"$work/out" && grep -q "there is no check 'purple'" "$work/out" || fail "an unknown name is accepted"
echo "ci/full reports failures, time limits and interruptions"
