package dev.seedlog.request.memory;

import dev.seedlog.base.BufferSlice;

/**
 * Received bytes that stay valid, and charged to the client, until the end of the event loop iteration in which
 * {@code memory} is released.
 */
public record RetainedBytes(BufferSlice bytes, Retainable memory) {
}
