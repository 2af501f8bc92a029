package dev.seedlog.ci.bench;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** The command line, which ci/bench/run.sh describes. */
final class Options {

    List<BenchTarget> targets = targets("kafka seedlog floor");
    List<Integer> nodeCounts = List.of(1, 3);
    final List<Case> cases = new ArrayList<>();
    /** Whether {@link WideCase} runs, after the other cases. */
    boolean wide;
    /** The partitions of each topic of the other cases. */
    int partitions = 6;
    /** The producers that each partition of {@link WideCase} gets to remember. */
    int producers = 200;
    int pairs = 3;
    double seconds = 3;
    /** The limit of a cluster's warm-up, for each of its nodes. */
    double warmUpSeconds = 40;
    /** Null unless Seedlog is recorded with JFR. */
    Path profiles;
    boolean reportOnly;

    /**
     * Parses the arguments.
     *
     * @throws IllegalArgumentException if they are invalid
     */
    Options(String[] arguments) {
        List<Integer> shardCounts = new ArrayList<>();
        for (Iterator<String> rest = List.of(arguments).iterator(); rest.hasNext();) {
            String argument = rest.next();
            switch (argument) {
                case "--targets" -> targets = targets(valueOf(argument, rest));
                case "--nodes" -> nodeCounts = words(valueOf(argument, rest)).map(Options::nodeCount).toList();
                case "--shards" -> words(valueOf(argument, rest)).map(word -> count(argument, word))
                        .forEach(shardCounts::add);
                case "--partitions" -> partitions = ProductionOptions.number(argument, valueOf(argument, rest), 1);
                case "--producers" -> producers = (int) Math.ceil(positive(argument, rest));
                case "--pairs" -> pairs = (int) Math.ceil(positive(argument, rest));
                case "--seconds" -> seconds = positive(argument, rest);
                case "--warm-up" -> warmUpSeconds = positive(argument, rest);
                case "--profile" -> profiles = Path.of(valueOf(argument, rest)).toAbsolutePath();
                case "--report" -> reportOnly = true;
                case "wide" -> wide = true;
                case "all" -> add(Case.ALL);
                case "transactions" -> add(Case.TRANSACTIONS);
                case "queues" -> add(Case.QUEUES);
                default -> add(List.of(argument));
            }
        }
        targets = targets.stream().flatMap(target -> target.withShards(shardCounts)).toList();
        if (cases.isEmpty() && !wide) {
            add(Case.DEFAULT);
        }
    }

    private void add(List<String> names) {
        names.forEach(name -> cases.add(Case.named(name)));
    }

    private static List<BenchTarget> targets(String names) {
        return words(names).distinct().map(BenchTarget::named).toList();
    }

    static Stream<String> words(String text) {
        return Arrays.stream(text.strip().split(" +"));
    }

    private static int nodeCount(String word) {
        if (!word.equals("1") && !word.equals("3")) {
            throw new IllegalArgumentException("--nodes takes 1, 3 or '1 3', not '" + word + "'");
        }
        return Integer.parseInt(word);
    }

    static int count(String option, String word) {
        if (!word.matches("[1-9]\\d{0,2}")) {
            throw new IllegalArgumentException(option + " takes numbers from 1 to 999, not '" + word + "'");
        }
        return Integer.parseInt(word);
    }

    private static double positive(String option, Iterator<String> rest) {
        String value = valueOf(option, rest);
        if (!value.matches("\\d+(\\.\\d+)?") || Double.parseDouble(value) == 0) {
            throw new IllegalArgumentException(option + " takes a positive number, not '" + value + "'");
        }
        return Double.parseDouble(value);
    }

    static String valueOf(String option, Iterator<String> rest) {
        if (!rest.hasNext()) {
            throw new IllegalArgumentException(option + " needs a value");
        }
        return rest.next();
    }
}
