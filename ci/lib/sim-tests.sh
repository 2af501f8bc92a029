# Runs the programs that lie among the simulator's tests. Source it from the root of the checkout, after
# ci/lib/common.sh.
# shellcheck shell=bash

# The module whose tests contain the program
export test_module=sim

# build_sim_tests LOG: builds the tests and their class path
build_sim_tests() {
    build_once "tests-${test_module//\//-}" \
        ./mvnw -q -B -ntp -pl "$test_module" -am -DskipTests package dependency:build-classpath \
        -Dmdep.outputFile=target/test.classpath >"$1" 2>&1 || fail "the build: $(cat "$1")"
}

# run_sim_program MINUTES [JVM OPTION]... CLASS [ARGUMENT]...: runs a program in the directory of its module, as a test.
# If `class_overlay` is set, the classes in that directory take precedence.
run_sim_program() {
    local limit=(env)
    # macOS has no timeout command.
    if command -v timeout >/dev/null; then limit=(timeout --foreground "$1m"); fi
    (cd "$test_module" && exec "${limit[@]}" "${JAVA_HOME:+$JAVA_HOME/bin/}java" -ea -Xmx1g -XX:+UseSerialGC \
        --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED --enable-native-access=ALL-UNNAMED -Dseedlog.log.level=off \
        -cp "${class_overlay:+$class_overlay:}target/test-classes:target/classes:$(<target/test.classpath)" "${@:2}")
}
