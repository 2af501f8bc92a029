/**
 * Checks share groups (KIP-932): the content of deliveries, locks, delivery counts, acknowledgements and start offsets.
 * Start with {@link dev.seedlog.histories.share.ShareChecker}.
 */
@NullMarked
package dev.seedlog.histories.share;

import org.jspecify.annotations.NullMarked;
