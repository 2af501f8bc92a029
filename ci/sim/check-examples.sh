#!/usr/bin/env bash
# Checks the simulated mode of the test kit with the applications of sim/examples.
#
#   ci/sim/check-examples.sh [--no-build] CHECK...
#
#   faulty    each faulty example fails within its 100 seeds, for its own reason
#   hashes    20 seeds of plain clients, transactions, Spring and Streams repeat in a fresh JVM, in the opposite order
#   jpa       10 seeds of Spring with HikariCP, Flyway and JPA pass, and repeat in the same way
#   tools     Mockito and JaCoCo work beside the agent, RocksDB survives a crash, and escapes are rejected
#   web       10 seeds of HTTP calls to Spring Boot's Tomcat pass, and repeat in a fresh JVM
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/testkit.sh
source ci/lib/testkit.sh

target=sim/examples/target

simulate() {
    maven_with_testkit sim/examples test -DskipEmbedded "$@"
}

# expect_failure CLASS PATTERN...: the failure of this test needs a fault, and its report matches all patterns
expect_failure() {
    local report=$target/surefire-reports/example.$1.txt pattern
    for pattern in '^  faults:' "${@:2}"; do
        grep -Eq "$pattern" "$report" || fail "$report lacks '$pattern'"
    done
    echo "$1: $(grep -m1 -o 'Seed [0-9]* fails' "$report"), as it should"
}

check_faulty() {
    simulate -Dtags=faulty -Dmaven.test.failure.ignore
    expect_failure handoff.MailerTest 'users without a mail' 'asks to commit .*\[user-[0-9]+ at' 'mailer +killed'
    expect_failure rebalance.BillingTest 'Found duplicate' 'billing-. +paused' 'polled .*\[order-[0-9]+ at'
    expect_failure retry.PriceRelayTest 'the next price' 'retrying price-' 'produced .*\[price-.*\[price-'
    expect_failure pipeline.PayoutsTest 'The input claim-.* has [0-9]+ outputs'
    expect_failure listener.ReceiptListenerTest 'no output in receipts' 'asks to commit .*\[payment-[0-9]+ at'
    expect_failure streams.ViewCounterTest 'but was: ([6-9]|[0-9]{2})L' 'polled views-.*\[page-. at'
    expect_failure outbox.CheckoutTest 'no output in orders' 'SQL insert into orders .*cart-'
    expect_failure queue.LabelWorkerTest 'labels that were not printed' 'asks to release .*\[label-[0-9]+ at'
    expect_failure shipping.ShippingTest 'Found duplicate'
}

# record_hashes SEEDS: writes a line for each test with the sum of its hashes, which does not depend on their order
record_hashes() {
    local hashes=$target/hashes-$1
    simulate -Dtest=BillingTest,PayoutsTest,ReceiptListenerTest,ViewCounterTest "-Dseedlog.seed=$1" | tee "$hashes.log"
    sed -n 's/ passed: seeds 20,.* hash / /p' "$hashes.log" | sort >"$hashes.txt"
    (($(wc -l <"$hashes.txt") == 5)) || fail "$hashes.log does not have five hashes"
}

check_hashes() {
    mkdir -p "$target"
    record_hashes 1..20
    record_hashes 20..1
    diff "$target/hashes-1..20.txt" "$target/hashes-20..1.txt" || fail "the same seeds have other hashes in a fresh JVM"
}

# repeat_profile PROFILE: ten seeds of its test have the same hashes in two JVMs
repeat_profile() {
    local seeds hashes=()
    mkdir -p "$target"
    for seeds in 1..10 10..1; do
        simulate "-P$1" "-Dseedlog.seed=$seeds" | tee "$target/$1.log"
        hashes+=("$(sed -n 's/.* passed: seeds 10,.* hash //p' "$target/$1.log")")
    done
    [[ -n ${hashes[0]} && ${hashes[0]} == "${hashes[1]}" ]] || fail "the same seeds have other hashes in a fresh JVM"
}

check_jpa() {
    repeat_profile jpa
}

check_web() {
    repeat_profile web
}

check_tools() {
    local coverage=$target/site/jacoco/jacoco.csv
    rm -f "$target/jacoco.exec" "$coverage"
    simulate -Pcoverage '-Dtags=simulated & !faulty' '-Dtest=example/kit/*,ReceiptListenerTest' -Dseedlog.seed=1
    # Only simulated threads run this class. The next column counts its missed instructions.
    grep ',ReceiptListener,0,' "$coverage" || fail "$coverage does not cover all of ReceiptListener"
}

if [[ ${1:-} == --no-build ]]; then
    shift
else
    build_testkit
fi
for name in "${@:-}"; do
    [[ $name =~ ^(faulty|hashes|jpa|tools|web)$ ]] || fail "there is no check '$name': see the head of $0"
    "check_$name"
done
