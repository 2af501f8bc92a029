/**
 * Creates and deletes topics, and adds partitions.
 */
@NullMarked
package dev.seedlog.controller.topic;

import org.jspecify.annotations.NullMarked;
