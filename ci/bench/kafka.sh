# Apache Kafka and our tools, for the scripts of ci/bench. Source it after ci/lib/common.sh, from the root of the
# checkout.
# shellcheck shell=bash

java=${JAVA_HOME:+$JAVA_HOME/bin/}java
# Each broker is measured with the heap that its own scripts choose.
unset KAFKA_HEAP_OPTS
CLUSTER_ID=5L6g3nShT-eMCtK--X86sw

# The heap and the collector of Kafka's own scripts. The broker only logs warnings and its start.
KAFKA_BROKER_OPTIONS=(-Xmx1G -Xms1G -server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35
    -XX:+ExplicitGCInvokesConcurrent -XX:MaxInlineLevel=15 -Djava.awt.headless=true
    -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -Dorg.slf4j.simpleLogger.log.kafka.server.KafkaRaftServer=info)

# Sets NODE_KAFKA_CLASSPATH to the class path of Kafka, and BENCH_CLASSPATH to that of our tools, which it compiles if
# they have changed. It builds Seedlog and its class archive, so nothing is built during a measurement.
bench_prepare() {
    local kafka=target/bench/tools.classpath classes=target/bench/classes sources=ci/src/test/java/dev/seedlog/ci/bench
    mkdir -p target/bench
    if [[ ! $kafka -nt ci/clients/kafka-tools/pom.xml ]]; then
        ./mvnw -q -B -ntp -f ci/clients/kafka-tools/pom.xml dependency:build-classpath "-Dmdep.outputFile=$PWD/$kafka" \
            >target/bench/mvn.log 2>&1 || { cat target/bench/mvn.log >&2; fail "the class path of Kafka"; }
    fi
    NODE_KAFKA_CLASSPATH=$(<"$kafka")
    export NODE_KAFKA_CLASSPATH
    # shellcheck disable=SC2034
    BENCH_CLASSPATH=$PWD/$classes:$NODE_KAFKA_CLASSPATH
    if [[ ! -d $classes || -n $(find $sources "$kafka" -newer "$classes") ]]; then
        rm -rf "$classes" "$classes.new"
        "${java}c" -J-Xmx512m -J-XX:TieredStopAtLevel=1 -encoding UTF-8 -d "$classes.new" -cp "$NODE_KAFKA_CLASSPATH" \
            $sources/*.java
        mv "$classes.new" "$classes"
    fi
    bin/seedlog start --help >/dev/null
}

# bench_use_target kafka|seedlog: selects the system that ci/lib/node.sh runs from now on
bench_use_target() {
    case $1 in
        kafka)
            export SEEDLOG_CI_TARGET=kafka
            # shellcheck disable=SC2034
            NODE_KAFKA_OPTIONS=("${KAFKA_BROKER_OPTIONS[@]}")
            ;;
        seedlog) unset SEEDLOG_CI_TARGET ;;
        *) fail "'$1' is neither kafka nor seedlog" ;;
    esac
}

# kafka_format PROPERTIES
kafka_format() {
    "$java" -Xmx256m -cp "$NODE_KAFKA_CLASSPATH" kafka.tools.StorageTool format --cluster-id "$CLUSTER_ID" --config "$1"
}

# cpu_seconds PID...: user and system time of the processes until now
cpu_seconds() {
    local pid stat ticks=0
    for pid in "$@"; do
        stat=$(<"/proc/$pid/stat")
        ticks=$((ticks + $(awk '{ print $12 + $13 }' <<<"${stat##*) }")))
    done
    awk -v ticks="$ticks" -v hz="$(getconf CLK_TCK)" 'BEGIN { printf "%.2f", ticks / hz }'
}

# resident_mb PID...: the sum of their resident memory
resident_mb() {
    local pid
    for pid in "$@"; do awk '/^VmRSS/ { print $2 }' "/proc/$pid/status"; done \
        | awk '{ kib += $1 } END { printf "%.0f", kib / 1024 }'
}
