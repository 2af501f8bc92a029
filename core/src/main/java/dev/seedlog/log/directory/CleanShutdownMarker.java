package dev.seedlog.log.directory;

import java.nio.charset.StandardCharsets;

/**
 * Encodes and decodes {@code .kafka_cleanshutdown}. The file's presence indicates that all logs were flushed at
 * shutdown. It contains the broker epoch at shutdown, which proves to the controller that the broker has lost no data
 * (KIP-966).
 */
final class CleanShutdownMarker {

    /** Indicates an unknown broker epoch. */
    static final long NO_EPOCH = -1;

    private static final String EPOCH_KEY = "\"brokerEpoch\"";

    private CleanShutdownMarker() {
    }

    static byte[] encode(long brokerEpoch) {
        return ("{\"version\":0,\"brokerEpoch\":" + brokerEpoch + "}").getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Parses the broker epoch, or returns {@link #NO_EPOCH} if there is none: older versions of Kafka write an empty
     * file.
     */
    static long decode(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        int key = text.indexOf(EPOCH_KEY);
        int colon = key < 0 ? -1 : text.indexOf(':', key + EPOCH_KEY.length());
        if (colon < 0) {
            return NO_EPOCH;
        }
        int end = colon + 1;
        while (end < text.length() && text.charAt(end) != ',' && text.charAt(end) != '}') {
            end++;
        }
        try {
            return Long.parseLong(text.substring(colon + 1, end).strip());
        } catch (NumberFormatException e) {
            return NO_EPOCH;
        }
    }
}
