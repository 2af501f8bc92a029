package dev.seedlog.record;

import dev.seedlog.base.BufferSlice;
import org.jspecify.annotations.Nullable;

/**
 * A record header to write.
 *
 * @param key the name
 * @param value the bytes
 */
public record RecordHeader(String key, @Nullable BufferSlice value) {
}
