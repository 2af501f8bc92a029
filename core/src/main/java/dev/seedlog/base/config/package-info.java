/**
 * Configurations with Kafka's names, defaults and validation. This package reads no files and no environment; the
 * launcher passes their contents.
 */
@NullMarked
package dev.seedlog.base.config;

import org.jspecify.annotations.NullMarked;
