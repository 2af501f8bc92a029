package example.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.Security;
import dev.seedlog.testkit.SeedlogCluster;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

/** Starts an embedded cluster with TLS and SASL programmatically. */
class SecureClusterTest {

    @Test
    void anAdminClientAuthenticates() throws Exception {
        try (var cluster = SeedlogCluster.real().topics("orders").security(Security.SASL_SSL).start();
                var admin = Admin.create(cluster.clientConfig())) {
            assertThat(admin.listTopics().names().get()).containsExactly("orders");
        }
    }
}
