/** The test kit for Kafka applications. */
@NullMarked
package dev.seedlog.testkit;

import org.jspecify.annotations.NullMarked;
