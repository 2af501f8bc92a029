package dev.seedlog.histories.edn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.histories.Lines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other checkers get the operations that they support, each in its own file. */
class HistorySplitterTest {

    @TempDir
    private Path directory;

    private String part(String name) throws IOException {
        return Files.readString(directory.resolve("parts").resolve(name));
    }

    @Test
    void eachCheckerGetsItsOwnFile() throws IOException {
        try (HistorySplitter splitter = new HistorySplitter(directory.resolve("parts"))) {
            Lines.feed(splitter, "n info history-begin 1", "n info kill nil", "0 write 5 -> 5 | :key \"a/b\"",
                    "1 send [[:send 0 1]] -> [[:send 0 [0 1]]]", "0 cas [7 8] -> [7 8] | :key 4",
                    "2 delete-group {:group \"g\", :keys []} -> {:group \"g\", :keys []}",
                    "3 txn [[:append :x 1]] -> [[:append :x 1]]", "4 invoke read nil | :key \"a/b\"",
                    "4 ok read 5 | :key \"a/b\"", "5 enqueue 1 -> 1", "n info history-end 16");
        }
        try (Stream<Path> files = Files.list(directory.resolve("parts"))) {
            assertEquals(List.of("lists.edn", "partitions.edn", "queue.edn", "register-4.edn", "register-a_b.edn"),
                    files.map(file -> file.getFileName().toString()).sorted().toList());
        }
        assertEquals("""
                {:process :nemesis, :type :info, :f :kill, :value nil, :index 0, :time 10}
                {:process 1, :type :invoke, :f :send, :value [[:send 0 1]], :index 1, :time 40}
                {:process 1, :type :ok, :f :send, :value [[:send 0 [0 1]]], :index 2, :time 50}
                """, part("partitions.edn"));
        assertEquals("""
                {:process 0, :type :invoke, :f :write, :value 5, :index 0, :time 20, :key "a/b"}
                {:process 0, :type :ok, :f :write, :value 5, :index 1, :time 30, :key "a/b"}
                {:process 4, :type :invoke, :f :read, :value nil, :index 2, :time 120, :key "a/b"}
                {:process 4, :type :ok, :f :read, :value 5, :index 3, :time 130, :key "a/b"}
                """, part("register-a_b.edn"));
        for (String name : List.of("lists.edn", "partitions.edn", "queue.edn", "register-4.edn", "register-a_b.edn")) {
            GoldenFilesTest.read(part(name));
        }
    }

    @Test
    void recognizesSetsByTheirAdds() throws IOException {
        try (HistorySplitter splitter = new HistorySplitter(directory.resolve("parts"))) {
            Lines.feed(splitter, "0 add 1 -> 1", "0 read nil -> #{1}");
        }
        assertEquals(4, part("set.edn").lines().count());
    }

    private List<String> split(String... lines) throws IOException {
        try (HistorySplitter splitter = new HistorySplitter(directory.resolve("parts"))) {
            Lines.feed(splitter, lines);
        }
        try (Stream<Path> files = Files.list(directory.resolve("parts"))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void registersWhoseNamesLookAlikeHaveFilesOfTheirOwn() throws IOException {
        assertEquals(List.of("register-A-B.edn", "register-a_b-2-2.edn", "register-a_b-2.edn", "register-a_b.edn"),
                split("0 write 1 -> 1 | :key \"a/b\"", "0 write 2 -> 2 | :key \"a_b\"",
                        "0 write 3 -> 3 | :key \"a_b-2\"", "0 write 4 -> 4 | :key \"A-B\"",
                        "0 read nil -> 2 | :key \"a_b\""));
        assertEquals(4, part("register-a_b-2.edn").lines().count());
    }

    @Test
    void readsOfASetBeforeItsFirstAddAreInItsFile() throws IOException {
        assertEquals(List.of("partitions.edn", "register.edn", "set.edn"), split("0 invoke read nil", "1 write 5 -> 5",
                "2 invoke read nil", "3 send [[:send 0 1]] -> [[:send 0 [0 1]]]", "2 ok read 5", "0 ok read #{}",
                "0 add 1 -> 1"));
        assertEquals(4, part("set.edn").lines().count());
        assertTrue(part("set.edn").startsWith("{:process 0, :type :invoke, :f :read, :value nil, :index 0, :time 0}"));
        assertEquals(4, part("register.edn").lines().count());
    }

    @Test
    void readsWithoutAResponseAreInTheFileOfTheOthers() throws IOException {
        assertEquals(List.of("set.edn"), split("0 invoke read nil", "0 info read nil", "1 add 1 -> 1"));
        assertEquals(List.of("register.edn"), split("0 invoke read nil", "0 info read nil").stream()
                .filter(name -> name.startsWith("r")).toList());
    }

    @Test
    void aShareGroupBecomesAQueue() throws IOException {
        String fetch = "1 share-fetch {:group \"g\", :member \"m\"} -> {:group \"g\", :member \"m\", :records ";
        assertEquals(List.of("partitions.edn", "queue-g.edn"), split(
                "0 send [[:send 0 7] [:send 0 8] [:send 1 7] [:send 2 7]]"
                        + " -> [[:send 0 [0 7]] [:send 0 [1 8]] [:send 1 [0 7]] [:send 2 [0 7]]]",
                fetch + "{0 [[1 8 1]]}}", fetch + "{1 [[0 7 1]]}} | :final? true"));
        assertEquals("""
                {:process 0, :type :invoke, :f :enqueue, :value 0, :index 0, :time 0, :record [0 7]}
                {:process 1, :type :invoke, :f :enqueue, :value 1, :index 1, :time 0, :record [0 8]}
                {:process 2, :type :invoke, :f :enqueue, :value 2, :index 2, :time 0, :record [1 7]}
                {:process 0, :type :info, :f :enqueue, :value 0, :index 3, :time 10, :record [0 7]}
                {:process 1, :type :ok, :f :enqueue, :value 1, :index 4, :time 10, :record [0 8]}
                {:process 2, :type :ok, :f :enqueue, :value 2, :index 5, :time 10, :record [1 7]}
                {:process 3, :type :invoke, :f :dequeue, :value nil, :index 6, :time 30}
                {:process 3, :type :ok, :f :dequeue, :value 1, :index 7, :time 30, :record [0 8]}
                {:process 4, :type :invoke, :f :drain, :value nil, :index 8, :time 50}
                {:process 4, :type :ok, :f :drain, :value [2], :index 9, :time 50}
                """, part("queue-g.edn"));
        GoldenFilesTest.read(part("queue-g.edn"));
    }

    @Test
    void aCompletionIsInTheFileOfItsInvocation() throws IOException {
        assertEquals(List.of("lists.edn"), split("0 invoke txn [[:append :x 1]]", "0 fail txn nil"));
    }
}
