package dev.seedlog.metadata;

import dev.seedlog.metadata.feature.UnsupportedFeatureException;
import dev.seedlog.wire.metadata.ConfigRecord;

/**
 * Versions the values of Seedlog's private metadata entries, which are stored as configuration of the nonexistent
 * brokers -1 ({@link StorageRecords}), -2 ({@link BalancerImage}) and -3 ({@link ClusterMinIsr}). Every value starts
 * with its format version, as in {@code v1:requested}. The version also covers the format of the entry's key.
 *
 * <p>Records are applied only after their batch checksum has been verified, so an unknown version is never corruption.
 */
final class PrivateEntryFormat {

    private static final String VERSION_PREFIX = "v1:";

    private PrivateEntryFormat() {
    }

    static String encode(String body) {
        return VERSION_PREFIX + body;
    }

    /** Returns the body of a value that {@link #requireSupported} has accepted. */
    static String bodyOf(String value) {
        return value.substring(VERSION_PREFIX.length());
    }

    /**
     * Checks an entry's version. A record that deletes an entry has no value, and therefore no version.
     *
     * @throws UnsupportedFeatureException if the version is missing or unknown
     */
    static void requireSupported(ConfigRecord record) {
        String value = record.value();
        if (value != null && !value.startsWith(VERSION_PREFIX)) {
            throw new UnsupportedFeatureException("The metadata entry " + record.name() + " of broker "
                    + record.resourceName() + " does not have format version 1. Use the Seedlog version that wrote it");
        }
    }
}
