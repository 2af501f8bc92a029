package dev.seedlog.env;

/**
 * An entry in a directory listing.
 *
 * @param name the name within the directory
 * @param directory whether it is a directory
 */
public record DirectoryEntry(String name, boolean directory) {
}
