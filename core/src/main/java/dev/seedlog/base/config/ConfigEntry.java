package dev.seedlog.base.config;

/**
 * A configuration name and its unparsed value, together with the place where it was set.
 *
 * @param name the name, perhaps of an unknown key
 * @param value the value as text
 * @param source the file and line, the environment variable or the command line option
 */
public record ConfigEntry(String name, String value, String source) {
}
