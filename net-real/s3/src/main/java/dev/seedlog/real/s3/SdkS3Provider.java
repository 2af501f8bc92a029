package dev.seedlog.real.s3;

import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.real.store.BlockingStore;
import dev.seedlog.real.store.S3Provider;
import dev.seedlog.real.store.StoreException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/** Creates AWS SDK clients. Locations with the same connection settings share a client. */
public final class SdkS3Provider implements S3Provider {
    private final Map<ObjectStoreConfig, S3Client> clients = new ConcurrentHashMap<>();

    /** The service loader calls this. */
    public SdkS3Provider() {
    }

    @Override
    public BlockingStore open(ObjectStoreConfig config) {
        return new S3Store(clients.computeIfAbsent(config.at(""), SdkS3Provider::newClient), config.url());
    }

    @Override
    public void close() {
        clients.values().forEach(S3Client::close);
    }

    static S3Client newClient(ObjectStoreConfig config) {
        S3ClientBuilder builder = S3Client.builder().region(regionOf(config))
                .credentialsProvider(credentialsOf(config))
                .httpClient(new BulkHttpClient(config.timeoutMs()))
                // A socket has no timeout for writes. Only the timeout of the call frees a thread that is stuck in one.
                .overrideConfiguration(client -> client.retryStrategy(AwsRetryStrategy.doNotRetry())
                        .apiCallTimeout(Duration.ofMillis(config.timeoutMs())))
                // S3Store computes the checksums. The SDK would copy each body into chunks to append one.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
                .putAuthScheme(new UnsignedPayloads());
        if (!config.endpoint().isEmpty()) {
            builder.endpointOverride(URI.create(config.endpoint())).forcePathStyle(true);
        }
        return builder.build();
    }

    private static Region regionOf(ObjectStoreConfig config) {
        if (!config.region().isEmpty()) {
            return Region.of(config.region());
        }
        if (!config.endpoint().isEmpty()) {
            // Most other stores have no regions, and accept this one. EC2's metadata service knows nothing about them.
            return new AwsRegionProviderChain(new SystemSettingsRegionProvider(), new AwsProfileRegionProvider(),
                    () -> Region.US_EAST_1).getRegion();
        }
        try {
            return new DefaultAwsRegionProviderChain().getRegion();
        } catch (SdkException e) {
            throw new StoreException(StoreError.Kind.REJECTED,
                    "there is no region; configure the region of the bucket, or set AWS_REGION");
        }
    }

    private static AwsCredentialsProvider credentialsOf(ObjectStoreConfig config) {
        return config.accessKeyId().isEmpty() ? new UsualCredentials() : StaticCredentialsProvider
                .create(AwsBasicCredentials.create(config.accessKeyId(), config.secretAccessKey()));
    }

    /** Wraps the SDK's default credentials chain to replace its lengthy error message with a short message. */
    private static final class UsualCredentials implements AwsCredentialsProvider, SdkAutoCloseable {
        private final DefaultCredentialsProvider chain = DefaultCredentialsProvider.builder().build();

        @Override
        public AwsCredentials resolveCredentials() {
            try {
                return chain.resolveCredentials();
            } catch (SdkException e) {
                throw new StoreException(StoreError.Kind.REJECTED, "there are no credentials; configure an access key,"
                        + " set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or give this host or pod a role (the"
                        + " logger software.amazon.awssdk.auth has the details at DEBUG)");
            }
        }

        @Override
        public void close() {
            chain.close();
        }
    }
}
