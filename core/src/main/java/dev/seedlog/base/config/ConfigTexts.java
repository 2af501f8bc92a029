package dev.seedlog.base.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Formats configuration values for clients. */
public final class ConfigTexts {

    private ConfigTexts() {
    }

    /** The text of a parsed value; null stays null. */
    public static @Nullable String of(@Nullable Object value) {
        if (value instanceof List<?> items) {
            StringBuilder text = new StringBuilder();
            for (Object item : items) {
                text.append(text.length() == 0 ? "" : ",").append(item);
            }
            return text.toString();
        }
        return value == null ? null : value.toString();
    }
}
