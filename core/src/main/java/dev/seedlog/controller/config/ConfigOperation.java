package dev.seedlog.controller.config;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The operations of IncrementalAlterConfigs (KIP-339). */
public enum ConfigOperation {
    /** Sets the value. */
    SET,
    /** Deletes the value, which restores the default. */
    DELETE,
    /** Adds the missing values to a list. */
    APPEND,
    /** Removes values from a list. */
    SUBTRACT;

    /** The operation with this number. */
    public static @Nullable ConfigOperation ofCode(byte code) {
        return code >= 0 && code < values().length ? values()[code] : null;
    }

    /**
     * The result of APPEND or SUBTRACT.
     *
     * @param list the items before it, separated by commas; null for none
     */
    public String applyToList(@Nullable String list, String items) {
        Set<String> parts = new LinkedHashSet<>(Arrays.asList((list == null ? "" : list).split(",")));
        parts.remove("");
        for (String item : items.split(",")) {
            if (this == SUBTRACT) {
                parts.remove(item);
            } else {
                parts.add(item);
            }
        }
        return String.join(",", parts);
    }
}
