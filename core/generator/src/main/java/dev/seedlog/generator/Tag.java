package dev.seedlog.generator;

/**
 * How a field is tagged (KIP-482).
 *
 * @param number the tag number, or -1 if the field is not tagged
 * @param versions the versions that encode the field as a tagged field instead of at a fixed position
 */
record Tag(int number, Versions versions) {
    static final Tag NONE = new Tag(-1, Versions.NONE);
}
