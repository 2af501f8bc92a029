package dev.seedlog.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.LateInit;
import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Topics;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.produce.ProducerRecord;
import dev.seedlog.record.Compression;
import dev.seedlog.record.RecordHeader;
import dev.seedlog.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reads records from standard input and produces them to a topic. */
@Command(name = "produce", description = {"Writes records from standard input to a topic.", "",
    "Each line is a record, unless --format says otherwise. The producer is idempotent and uses acks=all. It prints a"
            + " record only after its acknowledgement, and succeeds only if all records were acknowledged."})
@Examples({"echo hello | seedlog produce orders", "echo 'alice 3 apples' | seedlog produce orders -f '%k %v\\n'"})
public final class ProduceCommand extends ClientCommand {

    @Parameters(paramLabel = "TOPIC", description = "The name of the topic.")
    @LateInit
    private String topic;

    @Option(names = {"-k", "--key"}, paramLabel = "KEY", description = "The default key for records without a key.")
    private @Nullable String key;

    @Option(names = {"-H", "--header"}, paramLabel = "KEY=VALUE",
            description = "A header to add to each record; repeatable.")
    private List<String> headers = new ArrayList<>();

    @Option(names = {"-p", "--partition"}, paramLabel = "N",
            description = "The partition. Default: the murmur2 hash of the key decides, as in Kafka's Java client.")
    private @Nullable Integer partition;

    @Option(names = {"-f", "--format"}, paramLabel = "FORMAT",
            description = "The input format: %%v value, %%k key, %%h headers, %%p partition, %%d timestamp, with"
                    + " separators; or json, for lines of 'consume --json'. Default: '%%v\\n'. With '%%v' the whole"
                    + " input is one record.")
    private String format = "%v\n";

    @Option(names = {"-Z", "--tombstone"},
            description = "Sends empty values as null (tombstones), which delete their keys in a compacted topic.")
    private boolean tombstone;

    @Option(names = {"-z", "--compression"}, paramLabel = "CODEC", completionCandidates = CodecNames.class,
            description = "One of ${COMPLETION-CANDIDATES}. Default: none.")
    private String compression = Compression.NONE.configName();

    @Option(names = {"-o", "--output-format"}, paramLabel = "FORMAT",
            description = "The output format for each acknowledged record; '' for none. " + RecordPrinter.FIELDS)
    private @Nullable String outputFormat;

    @LateInit
    private InputFormat input;
    @LateInit
    private RecordPrinter printer;

    /** The values of {@code --compression}. */
    static final class CodecNames implements Iterable<String> {

        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(Compression.values()).map(Compression::configName).iterator();
        }
    }

    ProduceCommand() {
    }

    @Override
    protected void validate() {
        input = new InputFormat(format, tombstone);
        printer = new RecordPrinter(terminal(), RecordPrinter.format("--output-format", outputFormat,
                "Produced to %t-%p at offset %o.\n", isJson()));
        if (Arrays.stream(Compression.values()).noneMatch(codec -> codec.configName().equals(compression))) {
            throw CommandFailure.usage("--compression must be one of " + String.join(", ", new CodecNames()));
        }
        // The JVM replaces each byte of an argument that is no character in the locale.
        if ((key + format + headers).indexOf('\uFFFD') >= 0) {
            throw CommandFailure.usage("an option has bytes that are not valid text in this locale; set LC_ALL=C.UTF-8,"
                    + " or pass keys and headers in the input");
        }
        for (String header : headers) {
            if (header.indexOf('=') < 0) {
                throw CommandFailure.usage("--header '" + header + "' is not KEY=VALUE");
            }
        }
    }

    @Override
    protected void run(ClientSession session) {
        MetadataResponseTopic metadata = Topics.find(session, topic);
        // Rejects a nonexistent partition before any input is read.
        Topics.partitions(metadata, partition == null ? List.of() : List.of(partition));
        int chosen = requireNonNullElse(partition, ProducerRecord.ANY_PARTITION);
        BufferSlice commonKey = key == null ? null : BufferSlice.of(key.getBytes(UTF_8));
        List<RecordHeader> commonHeaders = headers.stream().map(header -> header.split("=", 2))
                .map(halves -> new RecordHeader(halves[0], BufferSlice.of(halves[1].getBytes(UTF_8)))).toList();
        ProduceRun run = new ProduceRun(session, metadata, Compression.forConfigName(compression), printer);
        run.produce(new InputRecords(terminal().in(), input.delimiter()), (text, number) -> input.parse(text,
                new ProducerRecord(number, chosen, System.currentTimeMillis(), commonKey, null, commonHeaders)));
    }
}
