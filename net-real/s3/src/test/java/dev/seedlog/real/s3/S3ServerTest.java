package dev.seedlog.real.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.env.contract.ObjectStoreContract;
import dev.seedlog.env.contract.StoreClient;
import dev.seedlog.env.contract.StoreClient.Request;
import dev.seedlog.env.contract.TestWorld;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.real.RealTestWorld;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Runs the object store contract with signed requests against each S3 server that ci/cluster/s3.sh starts. */
@Tag("slow")
@EnabledIfEnvironmentVariable(named = "TEST_S3_ENDPOINT", matches = ".+")
class S3ServerTest extends ObjectStoreContract {

    private static final String BUCKET = System.getenv("TEST_S3_BUCKET");
    private static final String KEY_ID = System.getenv("TEST_S3_KEY_ID");
    private static final String SECRET = System.getenv("TEST_S3_SECRET");

    private final String prefix = UUID.randomUUID().toString();

    @Override
    protected TestWorld newWorld() {
        return new RealTestWorld();
    }

    /** The credentials come from the SDK's chain, which finds them in the environment. */
    @Override
    protected ObjectStoreConfig newLocation(String scratchDirectory) {
        return locationWithKey("", "");
    }

    private ObjectStoreConfig locationWithKey(String keyId, String secret) {
        return new ObjectStoreConfig("s3://" + BUCKET + "/" + prefix, System.getenv("TEST_S3_ENDPOINT"), "", keyId,
                secret, 60_000);
    }

    @Override
    protected int unfinishedUploads() {
        try (S3Client sdk = SdkS3Provider.newClient(config())) {
            // MinIO cannot list uploads by prefix.
            return (int) sdk.listMultipartUploads(request -> request.bucket(BUCKET)).uploads().stream()
                    .filter(upload -> upload.key().startsWith(prefix)).count();
        }
    }

    private void assertRejectsAll(ObjectStoreConfig location, String reason) {
        StoreClient client = clientOf(location);
        byte[] part = new byte[client.store().minPartBytes()];
        for (Request<?> request : List.of(client.get("a"), client.put("a", ONE), client.list("", ""),
                client.delete("a"), client.abortUploads(""), client.append(client.store().upload("a"), part))) {
            assertFails(StoreError.Kind.REJECTED, request);
            assertTrue(request.error().reason().contains(reason), request.error().toString());
            assertFalse(request.error().toString().contains(SECRET));
        }
        assertFails(StoreError.Kind.REJECTED, client.put("a", part));
    }

    @Test
    void aConfiguredKeyWorksAtTheTopOfTheBucket() {
        clientOf(locationWithKey(KEY_ID, SECRET).at("s3://" + BUCKET)).put(prefix + "/a", ONE).value();
        assertEquals(List.of("a"), client().keys("", ""));
    }

    @Test
    void aWrongKeyIsRejected() {
        assertRejectsAll(locationWithKey("unknown", SECRET), "did not recognize the access key id");
        assertRejectsAll(locationWithKey(KEY_ID, SECRET + "x"), "the secret access key is wrong");
    }

    @Test
    void anotherHostNameIsRejectedOnlyWithTls() {
        String endpoint = config().endpoint().replace("127.0.0.1", "localhost");
        var location = new ObjectStoreConfig(config().url(), endpoint, "", KEY_ID, SECRET, 60_000);
        if (endpoint.startsWith("https:")) {
            assertRejectsAll(location, "failed to verify the object store's TLS certificate");
        } else {
            clientOf(location).put("a", ONE).value();
        }
    }

    @Test
    void aMissingBucketIsRejected() {
        ObjectStoreConfig missing = config().at("s3://missing/p");
        assertRejectsAll(missing, "the bucket");
        assertTrue(clientOf(missing).get("a").error().reason().contains("the bucket does not exist"));
    }

    @Test
    void aListingLeavesOutForeignKeys() {
        try (S3Client sdk = SdkS3Provider.newClient(config())) {
            sdk.putObject(request -> request.bucket(BUCKET).key(prefix + "/my notes"), RequestBody.fromBytes(ONE));
        }
        client().put("z", ONE).value();
        assertEquals(List.of("z"), client().keys("", ""));
    }
}
