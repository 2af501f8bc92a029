package dev.seedlog.base.config;

/**
 * The location of objects, and the way to reach it.
 *
 * @param url {@code seedlog.remote.storage.url}: {@code s3://bucket}, {@code s3://bucket/prefix} or {@code
 *     file:///directory}, without a trailing slash
 * @param endpoint {@code seedlog.remote.storage.endpoint}: the http or https address of a store that is not Amazon's,
 *     which gets path-style requests; or empty
 * @param region {@code seedlog.remote.storage.region}; empty for the region of the AWS SDK's usual sources
 * @param accessKeyId {@code seedlog.remote.storage.access.key.id}; empty for the AWS SDK's usual chain of credentials
 * @param secretAccessKey {@code seedlog.remote.storage.secret.access.key}
 * @param timeoutMs {@code seedlog.remote.storage.timeout.ms}: the time after which a request without a response fails
 */
public record ObjectStoreConfig(String url, String endpoint, String region, String accessKeyId,
        String secretAccessKey, int timeoutMs) {
    /** Another location, which is reached in the same way. */
    public ObjectStoreConfig at(String otherUrl) {
        return new ObjectStoreConfig(otherUrl, endpoint, region, accessKeyId, secretAccessKey, timeoutMs);
    }

    /** The location alone. */
    @Override
    public String toString() {
        return url;
    }
}
