package dev.seedlog.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The records of an input do not depend on the pieces in which it arrives. */
class InputRecordsTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 100})
    void aDelimiterIsFoundAcrossReads(int pieceBytes) throws IOException {
        InputStream in = new ByteArrayInputStream("a--bb----c-d---e".getBytes(UTF_8)) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                return super.read(into, offset, Math.min(length, pieceBytes));
            }
        };
        InputRecords input = new InputRecords(in, "--".getBytes(UTF_8));
        List<String> records = new ArrayList<>();
        while (!input.hasEnded()) {
            input.read().forEach(record -> records.add(new String(record, UTF_8)));
        }
        assertEquals(List.of("a", "bb", "", "c-d", "-e"), records);
    }
}
