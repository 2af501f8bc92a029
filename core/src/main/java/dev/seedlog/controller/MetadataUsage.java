package dev.seedlog.controller;

import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import java.util.Map;
import org.pcollections.TreePMap;

/**
 * The size of each account of a metadata image.
 *
 * @param byAccount the sizes, without empty accounts
 */
record MetadataUsage(TreePMap<MetadataAccount, Long> byAccount) {
    static final MetadataUsage EMPTY = new MetadataUsage(TreePMap.empty());

    long of(MetadataAccount account) {
        return byAccount.getOrDefault(account, 0L);
    }

    /** The usage after a record is applied to the image of this usage. */
    MetadataUsage after(MetadataImage image, MetadataRecord record) {
        TreePMap<MetadataAccount, Long> next = byAccount;
        for (Map.Entry<MetadataAccount, Long> charge : MetadataCharges.of(image, record).entrySet()) {
            long size = of(charge.getKey()) + charge.getValue();
            next = size == 0 ? next.minus(charge.getKey()) : next.plus(charge.getKey(), size);
        }
        return new MetadataUsage(next);
    }
}
