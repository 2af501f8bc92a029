package dev.seedlog.controller.budget;

import dev.seedlog.metadata.ImageSnapshot;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.RecordApplier;
import dev.seedlog.metadata.feature.SupportedFeatures;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How much of its size limit each category of metadata ({@link MetadataAccount}) uses in a metadata image. A new
 * instance describes the empty image.
 */
public final class MetadataUsage {

    /** The sizes, without empty accounts. */
    private final Map<MetadataAccount, Long> byAccount = new LinkedHashMap<>();

    public long of(MetadataAccount account) {
        return byAccount.getOrDefault(account, 0L);
    }

    /** The accounts that are not empty, in their natural order. */
    Stream<MetadataAccount> accounts() {
        return byAccount.keySet().stream().sorted();
    }

    /** The ids of the brokers that have replicas. */
    public List<Integer> holdersOfReplicas() {
        return accounts().filter(account -> account.kind() == MetadataAccount.Kind.REPLICAS)
                .map(account -> Integer.valueOf(account.name())).toList();
    }

    /** Accounts for a record that is applied to {@code image}, which must be the image that this usage describes. */
    public void apply(MetadataImage image, MetadataRecord record) {
        MetadataCharges.forEach(image, record, this::add);
    }

    private void add(MetadataAccount account, long charge) {
        if (byAccount.merge(account, charge, Long::sum) == 0) {
            byAccount.remove(account);
        }
    }

    public MetadataUsage copy() {
        MetadataUsage copy = new MetadataUsage();
        copy.byAccount.putAll(byAccount);
        return copy;
    }

    /** The usage of a controller that has loaded this image. */
    static MetadataUsage ofImage(MetadataImage image) {
        RecordApplier applier = new RecordApplier(SupportedFeatures.CURRENT);
        MetadataUsage usage = new MetadataUsage();
        MetadataImage loaded = MetadataImage.EMPTY;
        for (MetadataRecord record : ImageSnapshot.records(image)) {
            usage.apply(loaded, record);
            loaded = applier.apply(loaded, record, 0);
        }
        return usage;
    }
}
