package dev.seedlog.server.sasl;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.metadata.ImageSnapshot;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.ScramCredentialText;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.wire.metadata.DelegationTokenRecord;
import dev.seedlog.wire.metadata.RegisterBrokerRecord;
import dev.seedlog.wire.sasl.DelegationTokenKey;
import dev.seedlog.wire.sasl.SaslClient;
import dev.seedlog.wire.sasl.SaslCredentials;
import dev.seedlog.wire.sasl.SaslException;
import dev.seedlog.wire.sasl.ScramHash;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScramExchangeTest {

    private static final int MUTATIONS = Integer.getInteger("seedlog.test.mutations", 50_000);
    private static final MetadataImage IMAGE = image("SCRAM-SHA-256=[name=alice,password=secret]",
            "SCRAM-SHA-512=[name=alice,password=\"other\",iterations=5000]", "SCRAM-SHA-256=[name=x=y,password=p]");

    private final RandomSource random = new SeededRandom(5);
    private final FakeClock clock = new FakeClock();
    private final DelegationTokenKey key = DelegationTokenKey.of(Config.of(List.of(
            new ConfigEntry("delegation.token.secret.key", "key", "test"))));

    private static MetadataImage image(String... credentials) {
        RandomSource random = new SeededRandom(6);
        List<MetadataRecord> records = Arrays.stream(credentials)
                .map(text -> ScramCredentialText.parse(text, random)).toList();
        return ImageSnapshot.image(records, SupportedFeatures.CURRENT);
    }

    private ScramExchange exchange(ScramHash hash) {
        return new ScramExchange(hash, new ScramCredentials(clock, () -> IMAGE, null), "server");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] next(SaslClient client) {
        while (!client.compute()) {
            // It computes the salted password.
        }
        return client.next();
    }

    private String authenticate(SaslMechanism mechanism, String name, String password) throws SaslException {
        ScramExchange exchange = exchange(mechanism == SaslMechanism.SCRAM_SHA_256 ? ScramHash.SHA_256
                : ScramHash.SHA_512);
        SaslClient client = new SaslCredentials(mechanism, name, password, random).start();
        for (byte[] message = next(client); message != null; message = next(client)) {
            client.receive(exchange.respondTo(message));
        }
        return exchange.user();
    }

    @Test
    void aPasswordIsProvenByBothSides() throws SaslException {
        assertEquals("alice", authenticate(SaslMechanism.SCRAM_SHA_256, "alice", "secret"));
        assertEquals("alice", authenticate(SaslMechanism.SCRAM_SHA_512, "alice", "other"));
        assertEquals("x=y", authenticate(SaslMechanism.SCRAM_SHA_256, "x=y", "p"));
    }

    @Test
    void anUnknownUserGetsASaltAndFailsAsAWrongPasswordDoes() throws SaslException {
        String wrong = assertThrows(SaslException.class, () -> authenticate(SaslMechanism.SCRAM_SHA_256, "alice", "x"))
                .getMessage();
        assertEquals(wrong,
                assertThrows(SaslException.class, () -> authenticate(SaslMechanism.SCRAM_SHA_256, "bob", "x"))
                        .getMessage());
        byte[] salt = exchange(ScramHash.SHA_256).respondTo(bytes("n,,n=bob,r=c"));
        assertArrayEquals(salt, exchange(ScramHash.SHA_256).respondTo(bytes("n,,n=bob,r=c")));
        String form = "r=cserver,s=[A-Za-z0-9+/]+=*,i=4096";
        assertTrue(new String(salt, StandardCharsets.UTF_8).matches(form));
    }

    private List<String> invented(Uuid directory, String... users) {
        List<MetadataRecord> records = new ArrayList<>(List.of(MetadataRecord.of(RegisterBrokerRecord.builder()
                .brokerId(1).logDirs(List.of(directory)).build())));
        Arrays.stream(users).map(text -> ScramCredentialText.parse(text, random)).forEach(records::add);
        MetadataImage metadata = ImageSnapshot.image(records, SupportedFeatures.CURRENT);
        ScramCredentials credentials = new ScramCredentials(clock, () -> metadata, null);
        return IntStream.range(0, 100).mapToObj(i -> credentials.ofUser(ScramHash.SHA_256, "unknown-" + i))
                .map(each -> each.iterations() + " " + new String(each.salt(), StandardCharsets.US_ASCII)).toList();
    }

    @Test
    void unknownUsersHaveTheIterationsOfOthersAndKeepTheirSalts() {
        Uuid directory = new Uuid(1, 2);
        String bob = "SCRAM-SHA-256=[name=bob,password=b,iterations=8192]";
        String carol = "SCRAM-SHA-512=[name=carol,password=c,iterations=16384]";
        List<String> unknown = invented(directory, "SCRAM-SHA-256=[name=alice,password=old]", bob, carol);
        assertEquals(Set.of("4096", "8192"), unknown.stream().map(each -> each.substring(0, 4))
                .collect(Collectors.toSet()));
        assertEquals(unknown, invented(directory, "SCRAM-SHA-256=[name=alice,password=new]", bob, carol));
        assertTrue(Collections.disjoint(unknown,
                invented(new Uuid(1, 3), "SCRAM-SHA-256=[name=alice,password=old]", bob, carol)));
    }

    @Test
    void anUnknownTokenGetsARegularServerMessage() throws SaslException {
        MetadataImage users = image("SCRAM-SHA-256=[name=alice,password=secret,iterations=8192]");
        byte[] response = new ScramExchange(ScramHash.SHA_256, new ScramCredentials(clock, () -> users, key), "server")
                .respondTo(bytes("n,,n=unknown,r=c,tokenauth=true"));
        String text = new String(response, StandardCharsets.UTF_8);
        assertTrue(text.endsWith(",i=4096"), text);
    }

    @Test
    void anExpiredTokenIsUnknown() throws SaslException {
        MetadataImage tokens = ImageSnapshot.image(List.of(MetadataRecord.of(DelegationTokenRecord.builder()
                .tokenId("t").owner("User:alice").expirationTimestamp(10).build())), SupportedFeatures.CURRENT);
        ScramCredentials credentials = new ScramCredentials(clock, () -> tokens, key);
        clock.advanceMillis(9);
        assertEquals("alice", credentials.ofToken(ScramHash.SHA_256, "t").user());
        clock.advanceMillis(1);
        assertNull(credentials.ofToken(ScramHash.SHA_256, "t").user());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "n", "n,", "n,,", "n,,n=a", "n,,r=c,n=a", "y,,n=alice,r=c", "p=tls,,n=alice,r=c",
        "n,a=bob,n=alice,r=c", "n,,m=x,n=alice,r=c", "n,,n=alice,r=", "n,,n=al=ice,r=c", "c=biws,r=cserver,p=AAAA",
        "n,,n=alice,r=c,tokenauth=true"})
    void invalidFirstMessagesFail(String message) {
        ScramExchange exchange = exchange(ScramHash.SHA_256);
        assertThrows(SaslException.class, () -> exchange.respondTo(bytes(message)));
        assertNull(exchange.user());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "n,,n=alice,r=c", "c=biws,r=cserver", "c=biws,r=c,p=AAAA", "c=eSws,r=cserver,p=AAAA",
        "c=biws,r=cserver,p=", "c=biws,r=cserver,p=?", "c=biws,r=cserver,p=AAAA", "p=AAAA"})
    void invalidLastMessagesFail(String message) throws SaslException {
        ScramExchange exchange = exchange(ScramHash.SHA_256);
        exchange.respondTo(bytes("n,,n=alice,r=c"));
        assertThrows(SaslException.class, () -> exchange.respondTo(bytes(message)));
        assertNull(exchange.user());
    }

    @Test
    void changedBytesNeverAuthenticateAndNeverThrowAnythingElse() {
        List<byte[]> firsts = List.of(bytes("n,,n=alice,r=c"), bytes("n,a=alice,n=alice,r=c,x=y"));
        List<byte[]> lasts = List.of(bytes("c=biws,r=cserver,p=AAAA"), bytes("\u0000alice\u0000secre"));
        for (int i = 0; i < MUTATIONS; i++) {
            ScramExchange scram = exchange(ScramHash.SHA_256);
            PlainExchange plain = new PlainExchange(Map.of("alice", "secret"));
            for (BuiltInExchange exchange : List.of(scram, plain)) {
                try {
                    exchange.respondTo(mutated(firsts.get(i % 2)));
                    exchange.respondTo(mutated(lasts.get(i / 2 % 2)));
                } catch (SaslException e) {
                    // Authentication fails.
                }
                assertNull(exchange.user());
            }
        }
    }

    private byte[] mutated(byte[] message) {
        byte[] changed = Arrays.copyOf(message, random.nextInt(4) == 0 ? random.nextInt(2 * message.length)
                : message.length);
        for (int i = random.nextInt(3); i > 0 && changed.length > 0; i--) {
            changed[random.nextInt(changed.length)] = (byte) random.nextLong();
        }
        return changed;
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "PLAIN=[name=a,password=b]", "SCRAM-SHA-256", "SCRAM-SHA-256=[]",
        "SCRAM-SHA-256=[name=a]",
        "SCRAM-SHA-256=[name=a,password=b", "SCRAM-SHA-256=[name=a,password=b,iterations=4095]",
        "SCRAM-SHA-256=[name=a,password=b,iterations=x]", "SCRAM-SHA-256=[name=a,saltedpassword=AAAA]",
        "SCRAM-SHA-256=[name=a,password=b,user=c]"})
    void invalidCredentialsAreRejected(String text) {
        assertThrows(IllegalArgumentException.class, () -> ScramCredentialText.parse(text, random));
    }
}
