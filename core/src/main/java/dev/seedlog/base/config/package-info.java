/**
 * Parses and validates configuration, using Kafka's key names, defaults and validation rules. This package does not
 * read configuration files or environment variables itself; the launcher passes in their contents.
 */
@NullMarked
package dev.seedlog.base.config;

import org.jspecify.annotations.NullMarked;
