/** Log, compaction, checkpoint and tiered storage settings, named after the corresponding Kafka settings. */
@NullMarked
package dev.seedlog.log.config;

import org.jspecify.annotations.NullMarked;
