package dev.seedlog.base.config;

/**
 * A broker config that provides the default value for a topic config.
 *
 * @param name the broker key
 * @param factor the factor from the broker key's unit to the topic key's: 3,600,000 from hours to milliseconds
 */
public record ConfigSynonym(String name, long factor) {

    /** Parses {@code name} or {@code name*factor}. */
    static ConfigSynonym parse(String text) {
        int star = text.indexOf('*');
        return star < 0 ? new ConfigSynonym(text, 1)
                : new ConfigSynonym(text.substring(0, star), Long.parseLong(text.substring(star + 1)));
    }
}
