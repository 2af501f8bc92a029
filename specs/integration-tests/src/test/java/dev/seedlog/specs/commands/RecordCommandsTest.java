package dev.seedlog.specs.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.cli.ExitStatus;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.TopicSpec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.SequenceInputStream;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code seedlog produce} and {@code consume} against a real cluster. */
class RecordCommandsTest {

    private static ClusterDriver cluster;

    @BeforeAll
    static void start() {
        cluster = ClusterDriver.real().config("offsets.topic.num.partitions", "1")
                .config("group.initial.rebalance.delay.ms", "0").start();
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    private static CommandRun command() {
        return CommandRun.against(cluster.bootstrapServers());
    }

    private static String consume(String arguments) {
        return command().run("consume " + arguments).succeeds();
    }

    private static void topicWith(String topic, String lines) {
        cluster.createTopic(topic, 1, 1);
        command().input(lines).run("produce " + topic).succeeds();
    }

    private static InputStream endless(int repeated, AtomicLong readBytes) {
        return new InputStream() {
            @Override
            public int read() {
                return readBytes.incrementAndGet() % 1_000 == 0 ? repeated : 'x';
            }
        };
    }

    static OutputStream closedPipe() {
        return failingOutput("Broken pipe");
    }

    private static OutputStream failingOutput(String reason) {
        return new OutputStream() {
            @Override
            public void write(int oneByte) throws IOException {
                throw new IOException(reason);
            }
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "snappy", "lz4", "zstd"})
    void keysHeadersAndTimestampsArrive(String codec) {
        cluster.createTopic(codec, 1, 1);
        assertEquals("Produced to " + codec + "-0 at offset 0.\nProduced to " + codec + "-0 at offset 1.\n",
                command().input("1000|k|a=1|one two\n2000|||").run("produce " + codec + " -z " + codec
                        + " -f '%d|%k|%h|%v\\n' -H source=test --tombstone").succeeds());
        assertEquals("0 1970-01-01T00:00:01Z k source=test,a=1 one two 7\n1 1970-01-01T00:00:02Z  source=test  -1\n",
                consume(codec + " --until end -f '%o %d{iso} %k %h %v %V\\n'"));
    }

    @Test
    void binaryInputSurvivesAPipeAndACopyByJson() {
        byte[] bytes = new byte[3_000_000];
        new Random(1).nextBytes(bytes);
        cluster.createTopic(TopicSpec.named("binary").config("max.message.bytes", "4000000"));
        cluster.createTopic(TopicSpec.named("copy").config("max.message.bytes", "4000000"));
        command().input(new ByteArrayInputStream(bytes)).run("produce binary -f %v -k key -H a=b").succeeds();
        assertArrayEquals(bytes, command().run("consume binary -n 1 -f %v").outBytes());
        String json = consume("binary -n 1 --json");
        command().input(json).run("produce copy -f json").succeeds();
        assertEquals(json.replace("\"binary\"", "\"copy\""), consume("copy -n 1 --json"));
    }

    @Test
    void aRecordCannotControlATerminal() {
        topicWith("escapes", "\u001B[2Jé\n");
        assertEquals("\\x1b[2Jé\n", command().interactive().run("consume escapes -n 1").succeeds());
    }

    @ParameterizedTest
    @CsvSource({"--from 1 --until 3, bc", "--from -1 --until end, d", "--from end --until end, ''",
        "--from 99 --until end, ''", "--from @2500 --until end, cd", "--until @2000, a", "--from -1h --until end, ''",
        "--until -1h, abcd", "--from 1 -n 2, bc"})
    void positionsSelectRecords(String options, String expected) {
        String topic = "positions" + options.replaceAll("\\W", "_");
        cluster.createTopic(TopicSpec.named(topic).config("retention.ms", "-1"));
        command().input("1000 a\n2000 b\n3000 c\n4000 d\n").run("produce " + topic + " -f '%d %v\\n'").succeeds();
        assertEquals(expected, consume(topic + " -f %v " + options));
    }

    @Test
    void aGroupContinuesAfterTheLastPrintedRecord() {
        topicWith("shared", "a\nb\nc\nd\ne\n");
        assertEquals("b\nc\n", consume("shared -g readers --from 1 -n 2"));
        command().output(closedPipe()).run("consume shared -g readers").endsSilently(ExitStatus.PIPE_CLOSED);
        command().output(failingOutput("No space left on device")).run("consume shared -g readers")
                .fails(ExitStatus.FAILURE, "seedlog consume: cannot write to standard output: No space left");
        assertEquals("d\n", consume("shared -g readers --until 4"));
        CommandRun following = command().start("consume shared -g readers");
        cluster.awaitUntil(() -> following.out().equals("e\n"));
        following.interrupt().fails(ExitStatus.INTERRUPTED, "seedlog consume: interrupted");
        assertEquals("", consume("shared -g readers --until end"));
    }

    @Test
    void aGroupContinuesWithTheOtherProtocol() {
        topicWith("converted", "a\nb\nc\n");
        String modern = "converted -g converts --group-protocol consumer";
        assertEquals("a\n", consume("converted -g converts -n 1"));
        assertEquals("b\n", consume(modern + " -n 1"));
        assertEquals("c\n", consume("converted -g converts -n 1"));
        command().run("consume " + modern + " --until end").fails(ExitStatus.USAGE, "--until needs");
    }

    @Test
    void aRejectedRecordIsNeverReported() {
        cluster.createTopic(TopicSpec.named("small").config("max.message.bytes", "1000"));
        CommandRun run = command().input("fits\n" + "x".repeat(20_000) + "\n").run("produce small -o '%i\\n'");
        run.fails(ExitStatus.FAILURE, "cannot produce record 2 for small-0")
                .fails(ExitStatus.FAILURE, "(MESSAGE_TOO_LARGE); 1 of 2 sent records were acknowledged");
        assertEquals("1\n", run.out());
    }

    @Test
    void batchesFitTheLimitOfTheTopic() {
        cluster.createTopic(TopicSpec.named("narrow").config("max.message.bytes", "500"));
        String lines = IntStream.range(0, 1_000).mapToObj("%0100d\n"::formatted).collect(Collectors.joining());
        command().input(lines).run("produce narrow").succeeds();
        assertEquals(lines, consume("narrow --until end"));
    }

    @Test
    void noPartitionGetsARecordAfterOneThatIsTooLarge() {
        cluster.createTopic(TopicSpec.named("prefix").partitions(2).config("max.message.bytes", "1000"));
        command().input("0 a\n1 b\n0 " + "x".repeat(2_000) + "\n0 c\n1 d\n").run("produce prefix -f '%p %v\\n'")
                .fails(ExitStatus.FAILURE, "more than the topic's max.message.bytes=1000; 'seedlog config set");
        assertEquals(List.of("a", "b"), consume("prefix --until end").lines().sorted().toList());
    }

    @Test
    void malformedInputEndsAfterTheRecordsBeforeIt() {
        cluster.createTopic("malformed", 1, 1);
        command().input("a:1\nb\nc:3\n").run("produce malformed -f '%k:%v\\n'").fails(ExitStatus.USAGE,
                "record 2 does not match --format: it is missing ':'; 1 of 1 sent records were acknowledged");
        command().input("7 a\n").run("produce malformed -f '%p %v\\n'").fails(ExitStatus.USAGE, "has no partition 7");
        command().input(endless('x', new AtomicLong())).run("produce malformed").fails(ExitStatus.USAGE,
                "longer than 16 MiB");
        assertEquals("1\n", consume("malformed --until end"));
    }

    @Test
    void endlessInputEndsWithAClosedPipe() {
        cluster.createTopic("piped", 3, 1);
        command().input(endless('\n', new AtomicLong())).output(closedPipe()).run("produce piped")
                .fails(ExitStatus.FAILURE, "cannot write to standard output: Broken pipe");
    }

    @Test
    void ctrlCEndsAProducerThatWaitsForInput() throws IOException {
        cluster.createTopic("typed", 1, 1);
        try (PipedOutputStream keyboard = new PipedOutputStream()) {
            CommandRun run = command().input(new PipedInputStream(keyboard)).start("produce typed");
            keyboard.write("whole\nhalf".getBytes(UTF_8));
            keyboard.flush();
            cluster.awaitUntil(() -> !run.out().isEmpty());
            run.interrupt().fails(ExitStatus.INTERRUPTED, "interrupted; 1 of 1 sent records were acknowledged");
        }
    }

    @Test
    @Tag("slow")
    void aBrokerThatHangsLimitsTheInputAndGetsNoCredit() throws IOException {
        cluster.createTopic("stuck", 1, 1);
        AtomicLong readBytes = new AtomicLong();
        PipedOutputStream first = new PipedOutputStream();
        CommandRun run = command().input(new SequenceInputStream(new PipedInputStream(first), endless('\n', readBytes)))
                .start("produce stuck --timeout 4s -o '%v\\n'");
        first.write("first\n".getBytes(UTF_8));
        first.flush();
        cluster.awaitUntil(() -> !run.out().isEmpty());
        cluster.node(1).pause();
        try {
            first.close();
            run.fails(ExitStatus.NO_PROGRESS, "; 1 of ");
        } finally {
            cluster.node(1).resume().awaitServing();
        }
        assertEquals("first\n", run.out());
        assertTrue(readBytes.get() < 20_000_000, readBytes + " bytes were read");
    }

    @Test
    @Tag("slow")
    void aConsumerEndsWhenItsTopicIsDeleted() {
        topicWith("doomed", "a\n");
        CommandRun run = command().start("consume doomed --timeout 3s");
        cluster.awaitUntil(() -> !run.out().isEmpty());
        command().run("topic delete doomed").succeeds();
        run.fails(ExitStatus.FAILURE, "topic 'doomed' was deleted");
    }

    @Test
    @Tag("slow")
    void bothCommandsOutlastTheLeader() throws IOException {
        try (ClusterDriver three = ClusterDriver.real().brokers(3).topic("orders", 1, 3).start()) {
            String rest = IntStream.range(0, 50_000).mapToObj(number -> number + "\n").collect(Collectors.joining());
            PipedOutputStream first = new PipedOutputStream();
            CommandRun consumer = CommandRun.against(three.bootstrapServers()).start("consume orders -n 50001");
            CommandRun producer = CommandRun.against(three.bootstrapServers())
                    .input(new SequenceInputStream(new PipedInputStream(first),
                            new ByteArrayInputStream(rest.getBytes(UTF_8))))
                    .start("produce orders -o '%v\\n'");
            first.write("first\n".getBytes(UTF_8));
            first.flush();
            three.awaitUntil(() -> !consumer.out().isEmpty());
            first.close();
            three.leaderOf("orders", 0).kill();
            assertEquals("first\n" + rest, producer.succeeds());
            assertEquals("first\n" + rest, consumer.succeeds());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "consume t -f %q | --format has no field %q",
        "consume t -f %o{hex} | has no field %o{hex}",
        "consume t -f 100% | malformed at '%'",
        "consume t -f %v --json | are mutually exclusive",
        "consume t -g g -p 0 | are mutually exclusive",
        "consume t --share s -g g | --share and --group are mutually exclusive",
        "consume t --share s --group-protocol classic | --share and --group-protocol are mutually exclusive",
        "consume t --share s -p 0 | the group assigns the partitions",
        "consume t --share s --until end | -n limits their number",
        "consume t --share s --from start | seedlog group seek s --share --topic t",
        "consume t --share s --read-committed | share.isolation.level=read_committed",
        "consume t -n 0 | at least 1",
        "consume t --from yesterday | 'yesterday' is not start, end",
        "produce t -f %k%v | needs a separator before %v",
        "produce t -f text | has no field",
        "produce t -H novalue | is not KEY=VALUE",
        "produce t -k caf\uFFFD | not valid text in this locale",
        "produce t -z zip | one of none, gzip"})
    void invalidOptionsAreRejectedBeforeConnecting(String line, String sentence) {
        CommandRun.against("localhost:1").run(line).fails(ExitStatus.USAGE, sentence);
    }
}
