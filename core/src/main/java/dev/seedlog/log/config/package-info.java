/** The settings of logs, by their names in Kafka. */
@NullMarked
package dev.seedlog.log.config;

import org.jspecify.annotations.NullMarked;
