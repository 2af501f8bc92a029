package dev.seedlog.env.store;

/**
 * The bytes read from an object in the object store.
 *
 * @param bytes the requested range; the receiver takes ownership of the array
 * @param version identifies the object's content (S3's ETag), if the range covers the entire object. Objects with equal
 *     content may have equal versions
 */
public record ObjectContent(byte[] bytes, String version) {
}
