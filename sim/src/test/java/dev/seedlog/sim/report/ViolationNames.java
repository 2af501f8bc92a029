package dev.seedlog.sim.report;

import dev.seedlog.histories.collection.QueueChecker;
import dev.seedlog.histories.collection.SetChecker;
import dev.seedlog.histories.group.GroupAnomaly;
import dev.seedlog.histories.lists.ListAnomaly;
import dev.seedlog.histories.partitionlog.Anomaly;
import dev.seedlog.histories.register.RegisterChecker;
import dev.seedlog.histories.share.ShareAnomaly;
import dev.seedlog.histories.transaction.TransactionAnomaly;
import dev.seedlog.sim.oracle.ClusterOracle;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Collects the names under which checks report violations, for the tests that every check must pass. */
public final class ViolationNames {

    /** A call whose first argument is a name, or a conditional expression with two names. */
    private static final Pattern REPORTED = Pattern.compile(
            "(?:broken|aborted|new Violation)\\(\\s*(?:[^\",;?]+ \\? )?\"([a-z-]+)\"(?: : \"([a-z-]+)\")?");

    private ViolationNames() {
    }

    /** The violations that the simulator's oracles and workloads report. */
    public static SortedSet<String> ofSimulator() throws IOException {
        SortedSet<String> names = new TreeSet<>(List.of(ClusterOracle.NO_PROGRESS));
        try (Stream<Path> sources = Files.walk(Path.of("src", "main", "java"))) {
            for (Path source : sources.filter(path -> path.toString().endsWith(".java")).toList()) {
                Matcher call = REPORTED.matcher(Files.readString(source));
                while (call.find()) {
                    names.add(call.group(1));
                    if (call.group(2) != null) {
                        names.add(call.group(2));
                    }
                }
            }
        }
        return names;
    }

    /** The anomalies that the history checkers report. */
    public static SortedSet<String> ofHistories() throws IllegalAccessException {
        SortedSet<String> names = new TreeSet<>();
        for (Class<?> type : List.of(Anomaly.class, GroupAnomaly.class, TransactionAnomaly.class, ListAnomaly.class,
                ShareAnomaly.class, RegisterChecker.class, SetChecker.class, QueueChecker.class)) {
            for (Field field : type.getFields()) {
                if (field.getType() == String.class) {
                    names.add((String) field.get(null));
                }
            }
        }
        return names;
    }
}
