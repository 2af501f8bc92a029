package dev.seedlog.controller;

import org.jspecify.annotations.Nullable;

/** The operations of IncrementalAlterConfigs (KIP-339). */
enum ConfigOperation {
    /** Sets the value. */
    SET,
    /** Deletes the value, which restores the default. */
    DELETE,
    /** Adds the missing values to a list. */
    APPEND,
    /** Removes values from a list. */
    SUBTRACT;

    /** The operation with this number. */
    static @Nullable ConfigOperation ofCode(byte code) {
        return code >= 0 && code < values().length ? values()[code] : null;
    }
}
