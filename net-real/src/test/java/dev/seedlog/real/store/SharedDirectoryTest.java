package dev.seedlog.real.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.real.disk.FileAccess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Processes that increment one counter by conditional puts lose no increment. */
class SharedDirectoryTest {

    private static final String KEY = "a/counter";
    private static final int PROCESSES = 3;
    private static final int INCREMENTS = 50;

    @Test
    @Timeout(120)
    void conditionalPutsAreAtomicAcrossProcesses(@TempDir Path root) throws IOException, InterruptedException {
        DirectoryStore store = new DirectoryStore(root, FileAccess.OWNER);
        store.put(KEY, ByteBuffer.allocate(Integer.BYTES), PutCondition.NONE);
        List<Process> writers = new ArrayList<>();
        try {
            for (int i = 0; i < PROCESSES; i++) {
                writers.add(new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx32m", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
                        Writer.class.getName(), root.toString()).redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start());
            }
            for (Process writer : writers) {
                assertEquals('r', writer.getInputStream().read());
            }
            for (Process writer : writers) {
                writer.getOutputStream().close();
            }
            for (Process writer : writers) {
                assertEquals(0, writer.waitFor());
            }
        } finally {
            writers.forEach(Process::destroyForcibly);
        }
        assertEquals(PROCESSES * INCREMENTS,
                ByteBuffer.wrap(store.get(KEY, 0, Integer.BYTES, byte[]::new).array()).getInt());
    }

    /** Reports that it is ready, and begins when its input ends. */
    static final class Writer {
        public static void main(String[] arguments) throws IOException {
            DirectoryStore store = new DirectoryStore(Path.of(arguments[0]), FileAccess.OWNER);
            System.out.println("ready");
            System.in.readAllBytes();
            for (int done = 0; done < INCREMENTS;) {
                BlockingStore.Range counter = store.get(KEY, 0, Integer.BYTES, byte[]::new);
                ByteBuffer next = ByteBuffer.wrap(counter.array());
                try {
                    store.put(KEY, next.putInt(0, next.getInt(0) + 1), PutCondition.ifVersion(counter.version()));
                    done++;
                } catch (StoreException e) {
                    assertEquals(StoreError.Kind.CONDITION_FAILED, e.kind(), e.getMessage());
                }
            }
        }
    }
}
