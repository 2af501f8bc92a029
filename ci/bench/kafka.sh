# Apache Kafka and our tools, for the scripts of ci/bench. Source it after ci/lib/common.sh, from the root of the
# checkout.
# shellcheck shell=bash

java=${JAVA_HOME:+$JAVA_HOME/bin/}java
# Each broker is measured with the heap that its own scripts choose.
unset KAFKA_HEAP_OPTS

# The heap and the collector of Kafka's own scripts. The broker only logs warnings and its start.
KAFKA_BROKER_OPTIONS=(-Xmx1G -Xms1G -server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35
    -XX:+ExplicitGCInvokesConcurrent -XX:MaxInlineLevel=15 -Djava.awt.headless=true
    -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -Dorg.slf4j.simpleLogger.log.kafka.server.KafkaRaftServer=info)

# Sets NODE_KAFKA_CLASSPATH to the class path of Kafka, and BENCH_CLASSPATH to that of our tools, which it compiles if
# they have changed. It builds Seedlog and its class archive, so nothing is built during a measurement.
bench_prepare() {
    local kafka=target/bench/tools.classpath classes=target/bench/classes sources=ci/programs/dev/seedlog/ci/bench
    bin/seedlog start --help >/dev/null
    mkdir -p target/bench
    if [[ ! $kafka -nt ci/clients/kafka-tools/pom.xml ]]; then
        ./mvnw -q -B -ntp -f ci/clients/kafka-tools/pom.xml dependency:build-classpath "-Dmdep.outputFile=$PWD/$kafka" \
            >target/bench/mvn.log 2>&1 || { cat target/bench/mvn.log >&2; fail "the class path of Kafka"; }
    fi
    NODE_KAFKA_CLASSPATH=$(<"$kafka")
    export NODE_KAFKA_CLASSPATH
    # Kafka comes before the process driver, so that Kafka's clients get their own library versions.
    BENCH_CLASSPATH="$PWD/$classes:$NODE_KAFKA_CLASSPATH:$PWD/sim/cli/target/lib/*"
    if [[ ! -d $classes || -n $(find $sources sim/cli/target/lib "$kafka" -newer "$classes") ]]; then
        rm -rf "$classes" "$classes.new"
        "${java}c" -J-Xmx512m -J-XX:TieredStopAtLevel=1 -encoding UTF-8 -d "$classes.new" -cp "$BENCH_CLASSPATH" \
            -proc:none $sources/*.java
        mv "$classes.new" "$classes"
    fi
}

# exec_bench_java FOLDER JAVA_ARGUMENT...: replaces this subshell with a program that starts its clusters in FOLDER
exec_bench_java() {
    exec setpriv --pdeathsig TERM "$java" --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED -Dfile.encoding=UTF-8 \
        -Dsun.stdout.encoding=UTF-8 -Dstdout.encoding=UTF-8 -Dorg.slf4j.simpleLogger.defaultLogLevel=off \
        "-Dbench.work=$1" "-Dbench.kafka.options=${KAFKA_BROKER_OPTIONS[*]}" -cp "$BENCH_CLASSPATH" "${@:2}"
}

# bench_main JAVA_ARGUMENT...: runs a benchmark with a temporary directory for its clusters. Signals are forwarded, so
# that an interrupted benchmark can clean up and report partial results.
bench_main() {
    bench_prepare
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    exec_bench_java "$work" -XX:+UseG1GC -XX:MaxGCPauseMillis=20 "$@" &
    benchmark=$!
    trap 'kill "$benchmark" 2>/dev/null || true; wait "$benchmark" || exit' INT TERM
    wait "$benchmark"
}

# bench_scenario FOLDER SCENARIO kafka|seedlog [PARAMETER]...: runs a scenario of ScenarioRunner.java on a new cluster
bench_scenario() (
    [[ $3 == kafka || $3 == seedlog ]] || fail "'$3' is neither kafka nor seedlog"
    exec_bench_java "$1" -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 dev.seedlog.ci.bench.ScenarioRunner "${@:2}"
)
