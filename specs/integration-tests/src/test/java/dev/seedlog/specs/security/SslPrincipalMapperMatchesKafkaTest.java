package dev.seedlog.specs.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.server.security.SslPrincipalMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules for the names in certificates have the same results as in Kafka. */
class SslPrincipalMapperMatchesKafkaTest {

    private static final List<String> NAMES = List.of("CN=Duke, OU=ServiceUsers, O=Org, C=US", "CN=duke,OU=SME,O=Org",
            "CN=a/b\\,c,ST=xx", "cn=WebUser-7,ou=admin", "OU=only", "", "CN=$1");

    @ParameterizedTest
    @ValueSource(strings = {
        "DEFAULT",
        "",
        "RULE:^CN=(.*?),OU=.*$/$1/",
        "RULE:^CN=(.*?), OU=ServiceUsers.*$/$1/L,RULE:^CN=(.*?),OU=(.*?),O=(.*?)$/$1@$2/U, DEFAULT",
        "RULE:^[Cc][Nn]=([a-zA-Z0-9.]*).*$/$1/L",
        "RULE:.*/x/",
        "RULE:^(.*)$/$2-$1/,DEFAULT",
        "RULE:^CN=(.*?)\\/(.*?),.*$/$2 of $1/,DEFAULT",
        "RULE:^(.*)$/a\\$b/",
        "RULE:a,b,c/x/,  DEFAULT  ",
    })
    void everyNameIsMappedTheSameWay(String rules) throws IOException {
        SslPrincipalMapper ours = SslPrincipalMapper.parse(rules);
        org.apache.kafka.common.security.ssl.SslPrincipalMapper kafkas =
                org.apache.kafka.common.security.ssl.SslPrincipalMapper.fromRules(rules);
        for (String name : NAMES) {
            assertEquals(mappedByKafka(kafkas, name), ours.map(name), rules + " of " + name);
        }
    }

    /** Kafka throws a checked exception of a class that is not public if no rule matches. */
    private static String mappedByKafka(org.apache.kafka.common.security.ssl.SslPrincipalMapper mapper, String name) {
        try {
            return mapper.getName(name);
        } catch (IOException e) {
            return null;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "RULE:x", "RULE:x/y", "RULE:x/y/Z", "DEFAULT DEFAULT",
        "RULE:a/b/c/d/", "RULE:x/y/LU"})
    void rejectsTheSameRulesAsKafka(String rules) {
        assertThrows(IllegalArgumentException.class,
                () -> org.apache.kafka.common.security.ssl.SslPrincipalMapper.fromRules(rules));
        assertThrows(ConfigException.class, () -> SslPrincipalMapper.parse(rules));
    }
}
