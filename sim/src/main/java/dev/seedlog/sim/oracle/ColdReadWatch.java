package dev.seedlog.sim.oracle;

import dev.seedlog.env.Shards;
import dev.seedlog.env.event.Subject;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.quorum.storage.MetadataLogOpener;
import dev.seedlog.replica.fetch.PartitionReader;
import dev.seedlog.replica.lookup.OffsetSearch;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import java.util.List;

/**
 * Checks that a node serves Fetch and ListOffsets only from pages that its process has written or prefetched, and
 * reports the first violation. Any other read could block the shard on a real disk.
 *
 * <p>The call stack shows what a read is for. A marker in the broker would be missing exactly where a prefetch is.
 */
final class ColdReadWatch {
    /** The class name prefixes of the code that looks up records for a request, or sends them from a file. */
    private static final List<String> SERVING = List.of(PartitionReader.class.getPackageName(),
            OffsetSearch.class.getName(), "dev.seedlog.server.partition.ListOffsets",
            "dev.seedlog.simworld.SimSendQueue");
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    /** Cached, because recovery and scrubbing cause thousands of stack walks per run. */
    private static final ClassValue<Boolean> IS_SERVING = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return SERVING.stream().anyMatch(type.getName()::startsWith);
        }
    };

    private final SimNode node;
    private final Recorder recorder;
    private boolean hasReported;

    ColdReadWatch(SimNode node, Recorder recorder) {
        this.node = node;
        this.recorder = recorder;
    }

    /** Enables the node's page cache model. */
    void start() {
        node.disk().pageCache().reset(Shards.DEFAULT_MEMORY_BYTES);
        node.disk().pageCache().observeUnpreparedReads(this::onRead);
    }

    private void onRead(String path) {
        // The control loop serves the metadata log. After a read error, reading meta.properties tests the disk itself.
        boolean isExempt =
                path.contains("/" + MetadataLogOpener.PARTITION + "/") || path.endsWith(LogFileNames.META_PROPERTIES);
        if (!hasReported && !isExempt && isServingRequest()) {
            hasReported = true;
            recorder.broken("cold-read", Scope.of(Subject.node(node.name())),
                    node + " read " + path + " for a request without prefetching it");
        }
    }

    private static boolean isServingRequest() {
        // The frames below the event loop belong to the test framework, and can be most of the stack.
        return STACK.walk(frames -> frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                .takeWhile(type -> type != SimWorld.class).anyMatch(IS_SERVING::get));
    }
}
