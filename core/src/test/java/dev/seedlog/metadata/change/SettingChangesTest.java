package dev.seedlog.metadata.change;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.env.event.LogLines;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.RecordApplier;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metadata.security.QuotaEntity;
import dev.seedlog.wire.metadata.ClientQuotaRecord;
import dev.seedlog.wire.metadata.ConfigRecord;
import dev.seedlog.wire.metadata.FeatureLevelRecord;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SettingChangesTest {

    private final RecordApplier applier = new RecordApplier(SupportedFeatures.CURRENT);
    private MetadataImage image = applier.apply(MetadataImage.EMPTY, MetadataRecord.of(FeatureLevelRecord.builder()
            .name("kraft.version").featureLevel((short) 1).build()), 0);

    private List<String> changes(MetadataRecord... records) {
        MetadataDelta delta = new MetadataDelta(image, applier);
        for (MetadataRecord record : records) {
            delta.apply(record, 1);
        }
        image = delta.after();
        List<String> told = new ArrayList<>();
        SettingChanges.forEachChange(delta, change -> told.add(LogLines.of(change)));
        return told;
    }

    private static MetadataRecord config(byte type, String resource, String key, String value) {
        return MetadataRecord.of(ConfigRecord.builder().resourceType(type).resourceName(resource).name(key)
                .value(value).build());
    }

    @Test
    void describesChangesWithTheirValues() {
        assertEquals(List.of("Topic orders: retention.ms default -> 1000"),
                changes(config(ConfigResource.TOPIC, "orders", "retention.ms", "1000")));
        assertEquals(List.of("Topic orders: retention.ms 1000 -> default"),
                changes(config(ConfigResource.TOPIC, "orders", "retention.ms", null)));
        assertEquals(List.of("Quota of user <default>: producer_byte_rate default -> 5.0"),
                changes(MetadataRecord.of(ClientQuotaRecord.builder()
                        .entity(QuotaEntity.of(QuotaEntity.USER, null).parts()).key("producer_byte_rate").value(5)
                        .build())));
    }

    @Test
    void secretsAreHidden() {
        assertEquals(List.of("All brokers: listener.name.x.ssl.key.password default -> [hidden]",
                "All brokers: log.retention.ms default -> 7", "All brokers: ssl.key.password default -> [hidden]"),
                changes(config(ConfigResource.BROKER, "", "ssl.key.password", "secret"),
                        config(ConfigResource.BROKER, "", "listener.name.x.ssl.key.password", "secret"),
                        config(ConfigResource.BROKER, "", "log.retention.ms", "7")));
    }
}
