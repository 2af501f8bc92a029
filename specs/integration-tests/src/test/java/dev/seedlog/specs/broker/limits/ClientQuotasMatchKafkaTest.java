package dev.seedlog.specs.broker.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.metadata.security.ClientQuota;
import dev.seedlog.metadata.security.QuotaEntity;
import dev.seedlog.metadata.security.QuotaKey;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Quota;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.config.ClientQuotaManagerConfig;
import org.apache.kafka.server.quota.ClientQuotaEntity;
import org.apache.kafka.server.quota.ClientQuotaManager;
import org.apache.kafka.server.quota.QuotaType;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

/** If several quotas match a client, the same one applies as in Apache Kafka. */
class ClientQuotasMatchKafkaTest {

    private static final List<String> NAMES = Arrays.asList("a", "b", null);
    private static final List<String> CLIENT_IDS = List.of("a", "b", "c", "");
    private static final int ROUNDS = 300;

    @Test
    void theSameQuotaApplies() {
        Random random = new Random(7);
        for (int round = 0; round < ROUNDS; round++) {
            ClientQuotaManager kafka = new ClientQuotaManager(new ClientQuotaManagerConfig(), new Metrics(),
                    QuotaType.PRODUCE, Time.SYSTEM, "");
            TreePMap<QuotaEntity, TreePMap<String, Double>> ours = TreePMap.empty();
            for (int i = random.nextInt(8); i >= 0; i--) {
                ours = add(random, i, kafka, ours);
            }
            for (String user : List.of("a", "b", "c")) {
                for (String clientId : CLIENT_IDS) {
                    ClientQuota found = ClientQuota.find(ours, QuotaKey.PRODUCER_BYTE_RATE, user, clientId);
                    Quota expected = kafka.quota(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, user), clientId);
                    assertEquals(expected.bound(), found == null ? (double) Long.MAX_VALUE : found.limit(),
                            user + " " + clientId + " of " + ours);
                }
            }
            kafka.shutdown();
        }
    }

    private static TreePMap<QuotaEntity, TreePMap<String, Double>> add(
            Random random, int number, ClientQuotaManager kafka,
            TreePMap<QuotaEntity, TreePMap<String, Double>> ours) {
        int kind = random.nextInt(3);
        String user = NAMES.get(random.nextInt(NAMES.size()));
        String clientId = NAMES.get(random.nextInt(NAMES.size()));
        Optional<ClientQuotaEntity.ConfigEntity> ofUser = kind == 0 ? Optional.empty()
                : Optional.of(user == null ? ClientQuotaManager.DEFAULT_USER_ENTITY
                        : new ClientQuotaManager.UserEntity(user));
        Optional<ClientQuotaEntity.ConfigEntity> ofClient = kind == 1 ? Optional.empty()
                : Optional.of(clientId == null ? ClientQuotaManager.DEFAULT_USER_CLIENT_ID
                        : new ClientQuotaManager.ClientIdEntity(clientId));
        double value = 1 + number;
        kafka.updateQuota(ofUser, ofClient, Optional.of(Quota.upperBound(value)));
        QuotaEntity entity = kind == 0 ? QuotaEntity.of(QuotaEntity.CLIENT_ID, clientId)
                : kind == 1 ? QuotaEntity.of(QuotaEntity.USER, user) : QuotaEntity.ofUserAndClientId(user, clientId);
        return ours.plus(entity, TreePMap.singleton(QuotaKey.PRODUCER_BYTE_RATE.text(), value));
    }
}
