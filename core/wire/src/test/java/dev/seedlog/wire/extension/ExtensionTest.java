package dev.seedlog.wire.extension;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.wire.UnknownTaggedField;
import dev.seedlog.wire.message.BrokerRegistrationRequest;
import dev.seedlog.wire.message.DescribeLogDirsResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests the encoding rules of Seedlog's tagged fields. {@link ExtensionGoldenFileTest} pins each field. */
class ExtensionTest {

    private static final Uuid ID = new Uuid(1, 2);
    private static final String ID_HEX = "%016x%016x".formatted(1, 2);
    private static final DirectoryEpochsField EPOCHS =
            new DirectoryEpochsField(List.of(new DirectoryEpochsField.Entry(ID, 7)));
    private static final DirectoryHistoryField HISTORY =
            new DirectoryHistoryField(List.of(new DirectoryHistoryField.Entry(ID, List.of(ID))));

    @Test
    void theLastValueHasNoLengthPrefix() {
        assertEncoded(10_000, "000000000000002a", new GapsField(42));
        assertEncoded(10_000, "", new OtherShardField());
        assertEncoded(10_000, "2f61", new FollowerLowOnSpaceField("/a"));
        assertEncoded(10_000, "0102", new ProducersField(BufferSlice.of(new byte[] {1, 2})));
        assertEncoded(10_000, ID_HEX + "00000001" + ID_HEX, HISTORY);
        assertEncoded(10_001, ID_HEX + "0000000000000007", EPOCHS);
        assertEncoded(10_002, ID_HEX + "00000003",
                new UnassignedLogsField(List.of(new UnassignedLogsField.Entry(ID, 3))));
        assertEncoded(10_000, "%08x%08x%016x%016x%08x%016x".formatted(1, 2, 3, 4, 5, 6),
                new LogEndField(1, 2, 3, 4, List.of(new LogEndField.Entry(5, 6))));
    }

    @Test
    void aCarrierHasEachFieldUnderItsTag() {
        BrokerRegistrationRequest request = carrierOf(Extension.fields(EPOCHS, null, HISTORY));

        assertEquals(List.of(10_000, 10_001),
                request.unknownTaggedFields().stream().map(UnknownTaggedField::tag).toList());
        assertEquals(EPOCHS, DirectoryEpochsField.in(request));
        assertEquals(HISTORY, DirectoryHistoryField.in(request));
        assertNull(ReplicaLimitField.in(request));
    }

    @Test
    void aMalformedBrokerStatusIsAProblem() {
        var field = new UnknownTaggedField(BrokerStatusField.TAG, BufferSlice.of(new byte[9]));

        assertEquals(1, BrokerStatus.in(DescribeLogDirsResponse.builder().unknownTaggedFields(List.of(field)).build())
                .problems().size());
        assertEquals(List.of(), BrokerStatus.in(DescribeLogDirsResponse.builder().build()).problems());
    }

    @Test
    void aMalformedFieldCountsAsAbsent() {
        for (int length : new int[] {1, 7, 9, 23, 25}) {
            BufferSlice value = BufferSlice.of(new byte[length]);
            BrokerRegistrationRequest request = carrierOf(List.of(
                    new UnknownTaggedField(DirectoryEpochsField.TAG, value),
                    new UnknownTaggedField(ReplicaLimitField.TAG, value)));

            assertNull(DirectoryEpochsField.in(request));
            assertNull(ReplicaLimitField.in(request));
        }
    }

    @Test
    void thePageHasEachExtension() throws IOException {
        String page = Files.readString(Path.of("../../specs/protocol/extensions.md"));

        Pattern.compile("\"name\": \"(\\w+)\"")
                .matcher(Files.readString(Path.of("src/main/definitions/extensions.json"))).results()
                .forEach(name -> assertTrue(page.contains("`" + name.group(1) + "`"), name.group(1)));
    }

    private static BrokerRegistrationRequest carrierOf(List<UnknownTaggedField> fields) {
        return BrokerRegistrationRequest.builder().unknownTaggedFields(fields).build();
    }

    private static void assertEncoded(int tag, String hex, Extension extension) {
        assertEquals(List.of(new UnknownTaggedField(tag, BufferSlice.of(HexFormat.of().parseHex(hex)))),
                Extension.fields(extension));
    }
}
