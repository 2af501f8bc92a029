/** Maps leader epochs to offsets, so that replicas can find where their logs diverge (KIP-101). */
@NullMarked
package dev.seedlog.log.epoch;

import org.jspecify.annotations.NullMarked;
