package dev.seedlog.specs.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.metadata.security.AddressRange;
import java.util.List;
import org.apache.kafka.server.authorizer.internals.CidrUtils;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A range in an ACL is valid if Kafka accepts it, and contains the same clients. */
class AddressRangeMatchesKafkaTest {

    private static final List<String> CLIENTS = List.of("10.0.0.0", "10.0.0.1", "10.0.0.255", "10.0.1.0",
            "255.255.255.255", "0:0:0:0:0:0:0:1", "2001:db8:0:0:0:0:0:0", "2001:db8:8000:0:0:0:a00:1",
            "2001:db9:0:0:0:0:0:1", "fe80:0:0:0:0:0:0:1%1");

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.0/24", "10.0.0.77/24", "10.0.0.1/32", "0.0.0.0/0", "128.0.0.0/1", "010.0.0.0/8",
        "10.0.0.0/33", "10.0.0.256/8", "10.0.0/8", "10.0.0.0/", "/8", "10.0.0.0/8/8", "10.0.0.0/-1", "host/8", "::/0",
        "::1/128", "[::1]/128", "2001:db8::/32", "2001:DB8::/33", "2001:db8:8000::10.0.0.0/120", "fe80::/10",
        "2001:db8:0:0:0:0:0:0/127", "::/129", "1::2::3/8", ":::/8", "1:2:3/8", "1:2:3:4:5:6:7:8:9/8",
        "1:2:3:4::5:6:7:8/8", "12345::/8", "1.2.3.4::/8", "::ffff:10.0.0.0/104"})
    void aRangeHasTheSameClients(String text) {
        AddressRange range = AddressRange.parse(text);
        assertEquals(isValidInKafka(text), range != null);
        for (String client : CLIENTS) {
            assertEquals(CidrUtils.isInRange(client, text), range != null && range.contains(client), client);
        }
    }

    private static boolean isValidInKafka(String text) {
        try {
            CidrUtils.validate(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
