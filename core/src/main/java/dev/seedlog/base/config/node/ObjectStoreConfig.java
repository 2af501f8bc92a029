package dev.seedlog.base.config.node;

/**
 * Connection settings for the object store.
 *
 * @param url {@code seedlog.remote.storage.url}: {@code s3://bucket}, {@code s3://bucket/prefix} or
 *     {@code file:///directory}, without a trailing slash
 * @param endpoint {@code seedlog.remote.storage.endpoint}: the http or https address of an S3-compatible object store,
 *     which receives path-style requests; empty for Amazon S3
 * @param region {@code seedlog.remote.storage.region}; empty to use the AWS SDK's default region
 * @param accessKeyId {@code seedlog.remote.storage.access.key.id}; empty for the AWS SDK's default credentials chain
 * @param secretAccessKey {@code seedlog.remote.storage.secret.access.key}
 * @param timeoutMs {@code seedlog.remote.storage.timeout.ms}: the time after which a request without a response fails
 */
public record ObjectStoreConfig(String url, String endpoint, String region, String accessKeyId,
        String secretAccessKey, int timeoutMs) {
    /** The same connection settings with a different URL. */
    public ObjectStoreConfig at(String otherUrl) {
        return new ObjectStoreConfig(otherUrl, endpoint, region, accessKeyId, secretAccessKey, timeoutMs);
    }

    /** The location alone. */
    @Override
    public String toString() {
        return url;
    }
}
