package dev.seedlog.controller.budget;

import dev.seedlog.metadata.ImageSnapshot;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.RecordApplier;
import dev.seedlog.metadata.feature.SupportedFeatures;
import java.util.List;
import java.util.Map;
import org.pcollections.TreePMap;

/**
 * How much of its size limit each category of metadata ({@link MetadataAccount}) uses in a metadata image.
 *
 * @param byAccount the sizes, without empty accounts
 */
public record MetadataUsage(TreePMap<MetadataAccount, Long> byAccount) {
    public static final MetadataUsage EMPTY = new MetadataUsage(TreePMap.empty());

    public long of(MetadataAccount account) {
        return byAccount.getOrDefault(account, 0L);
    }

    /** The ids of the brokers that have replicas. */
    public List<Integer> holdersOfReplicas() {
        return byAccount.tailMap(new MetadataAccount(MetadataAccount.Kind.REPLICAS, "")).keySet().stream()
                .filter(account -> account.kind() == MetadataAccount.Kind.REPLICAS)
                .map(account -> Integer.valueOf(account.name())).toList();
    }

    /**
     * Returns the usage after applying a record to {@code image}, which must be the image that this usage describes.
     */
    public MetadataUsage after(MetadataImage image, MetadataRecord record) {
        TreePMap<MetadataAccount, Long> next = byAccount;
        for (Map.Entry<MetadataAccount, Long> charge : MetadataCharges.of(image, record).entrySet()) {
            long size = of(charge.getKey()) + charge.getValue();
            next = size == 0 ? next.minus(charge.getKey()) : next.plus(charge.getKey(), size);
        }
        return new MetadataUsage(next);
    }

    /** The usage of a controller that has loaded this image. */
    static MetadataUsage ofImage(MetadataImage image) {
        RecordApplier applier = new RecordApplier(SupportedFeatures.CURRENT);
        MetadataUsage usage = EMPTY;
        MetadataImage loaded = MetadataImage.EMPTY;
        for (MetadataRecord record : ImageSnapshot.records(image)) {
            usage = usage.after(loaded, record);
            loaded = applier.apply(loaded, record, 0);
        }
        return usage;
    }
}
