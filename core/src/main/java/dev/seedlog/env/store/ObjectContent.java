package dev.seedlog.env.store;

/**
 * Bytes of an object.
 *
 * @param bytes the requested range; it belongs to the receiver
 * @param version identifies the whole object's content (S3's ETag), if the range is the whole object. Objects with
 *     equal content may have equal versions
 */
public record ObjectContent(byte[] bytes, String version) {
}
