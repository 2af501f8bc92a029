package dev.seedlog.histories.edn;

import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.Mop;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpSink;
import dev.seedlog.histories.OpType;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.ShareValue;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Splits a history into files for external checkers: {@code partitions.edn} for Jepsen's Kafka workload,
 * {@code lists.edn} for Elle, and {@code register-NAME.edn}, {@code set.edn} and {@code queue.edn} for Knossos, which
 * needs a file for each register. Entries are renumbered consecutively in each file. Nemesis entries go to the first
 * file, except the entries that mark the beginning and end of the history. Consumer group operations are omitted. Each
 * share group becomes a queue in {@code queue-NAME.edn} ({@link QueueExport}).
 *
 * <p>A read without a key may refer to either the register or the set, and only its result shows which. Until the
 * result is known, the read and all later entries are buffered.
 */
public final class HistorySplitter implements OpSink, Closeable {

    private static final String REGISTER = "register";
    private static final String SET = "set";
    private static final String NONE = "";

    private final Path directory;
    private final Map<String, Part> parts = new TreeMap<>();
    private final Map<Object, String> registers = new HashMap<>();
    private final Set<String> takenNames = new HashSet<>();
    private final Deque<Entry> held = new ArrayDeque<>();
    /** The entries for the queues of share groups, which are written at the end. */
    private final List<Op> ofQueues = new ArrayList<>();
    /** The open invocations, by process. */
    private final Map<Integer, Entry> open = new HashMap<>();
    /** The part of the last read or write of a register or a set. */
    private @Nullable String lastPartOfReads;

    /** A file and its number of entries. */
    private static final class Part {
        private final HistoryWriter writer;
        private long size;

        private Part(Path file) throws IOException {
            writer = new HistoryWriter(Files.newOutputStream(file));
        }

        private void write(Op op) {
            writer.accept(new Op(size++, op.timeNanos(), op.process(), op.type(), op.f(), op.value(), op.extras()));
        }
    }

    /** A buffered entry. */
    private static final class Entry {
        private final Op op;
        /** The file without its extension, or null for a read whose file is not known yet. */
        private @Nullable String part;
        /** Whether the read ended without a result. */
        private boolean indeterminate;

        private Entry(Op op, @Nullable String part) {
            this.op = op;
            this.part = part;
        }
    }

    /** Creates the directory if it does not exist. Existing files are replaced. */
    public HistorySplitter(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
    }

    @Override
    public void accept(Op op) {
        if (QueueExport.needs(op)) {
            ofQueues.add(op);
        }
        Entry entry = new Entry(op, partOf(op));
        if (op.type() == OpType.INVOKE) {
            open.put(op.process(), entry);
        } else if (open.containsKey(op.process())) {
            complete(open.remove(op.process()), entry);
        }
        if (REGISTER.equals(entry.part) || SET.equals(entry.part)) {
            lastPartOfReads = entry.part;
        }
        held.add(entry);
        writeHeld();
    }

    /** A completion goes to the file of its invocation. */
    private static void complete(Entry invoked, Entry completed) {
        boolean isRead = invoked.part == null;
        if (isRead && completed.op.type() == OpType.OK) {
            invoked.part = completed.op.value() instanceof OpValue.NumberSet ? SET : REGISTER;
        }
        completed.part = invoked.part;
        invoked.indeterminate = invoked.part == null;
        completed.indeterminate = invoked.indeterminate;
    }

    private void writeHeld() {
        while (!held.isEmpty()) {
            Entry first = held.peek();
            String name = first.indeterminate ? lastPartOfReads : first.part;
            if (name == null) {
                return;
            }
            if (!name.equals(NONE)) {
                part(name).write(first.op);
            }
            held.remove();
        }
    }

    private Part part(String name) {
        return parts.computeIfAbsent(name, unseen -> {
            try {
                return new Part(directory.resolve(unseen + ".edn"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** The file of an entry, or null if only its completion can show it. */
    private @Nullable String partOf(Op op) {
        if (op.isNemesis()) {
            return op.f().equals(F.HISTORY_BEGIN) || op.f().equals(F.HISTORY_END) ? NONE : "partitions";
        }
        Object key = op.extras().get(Extras.KEY);
        return switch (op.f().name()) {
            case "send", "poll", "assign", "subscribe", "crash", "debug-topic-partitions" -> "partitions";
            case "txn" -> ofLists(op.value()) ? "lists" : "partitions";
            case "write", "cas" -> register(key);
            case "read" -> key == null ? null : register(key);
            case "add" -> SET;
            case "enqueue", "dequeue", "drain" -> "queue";
            default -> NONE;
        };
    }

    private static boolean ofLists(OpValue value) {
        return value instanceof OpValue.Mops mops && mops.steps().stream()
                .anyMatch(step -> step instanceof Mop.Append || step instanceof Mop.ReadList);
    }

    private String register(@Nullable Object key) {
        return key == null ? REGISTER : registers.computeIfAbsent(key, unseen -> fileName(REGISTER, key));
    }

    /**
     * The file name of a register or a queue. Characters other than letters, digits, dots and dashes become
     * underscores. If two names were equal, also on a file system that ignores case, the later one gets a number.
     */
    private String fileName(String kind, Object key) {
        String name = kind + "-" + key.toString().replaceAll("[^A-Za-z0-9.-]", "_");
        String unique = name;
        for (int number = 2; !takenNames.add(unique.toLowerCase(Locale.ROOT)); number++) {
            unique = name + "-" + number;
        }
        return unique;
    }

    @Override
    public void close() throws IOException {
        lastPartOfReads = lastPartOfReads == null ? REGISTER : lastPartOfReads;
        writeHeld();
        ofQueues.stream().flatMap(op -> op.value() instanceof ShareValue value ? Stream.of(value.group()) : Stream.of())
                .distinct().forEach(group -> QueueExport.write(group, ofQueues, part(fileName("queue", group))::write));
        for (Part part : parts.values()) {
            part.writer.close();
        }
    }
}
