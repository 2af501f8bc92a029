package dev.seedlog.histories.edn;

import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpSink;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Reads a history one entry at a time. Only pending operations are kept in memory. */
public final class HistoryReader {

    private HistoryReader() {
    }

    /**
     * Reads a history to its end.
     *
     * @param sink receives each operation after it was validated
     * @return the number of operations
     * @throws UnreadableHistoryException if the file is not a valid history; the sink has received the operations
     *     before the invalid line
     * @throws IOException if the stream cannot be read
     */
    public static long read(InputStream in, OpSink sink) throws IOException {
        EdnParser parser = new EdnParser(in);
        OpDecoder decoder = new OpDecoder();
        HistoryRules rules = new HistoryRules();
        long count = 0;
        try {
            Object parsed = parser.next();
            while (parsed != EdnParser.END) {
                Op op = decoder.decode(parsed);
                rules.check(op, parser.line());
                sink.accept(op);
                count++;
                parsed = parser.next();
            }
            rules.finish();
            return count;
        } catch (BadShapeException e) {
            throw new UnreadableHistoryException(parser.line(), String.valueOf(e.getMessage()));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
