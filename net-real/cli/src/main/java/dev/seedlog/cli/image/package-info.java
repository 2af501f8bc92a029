/**
 * Translates the environment variables, paths and files of the {@code apache/kafka} and {@code bitnami/kafka} container
 * images into node configuration. Start with {@link dev.seedlog.cli.image.ImageEnvironment}. Variables that map
 * directly to a configuration key, such as {@code KAFKA_NUM_PARTITIONS}, also work outside the image and are not
 * handled here.
 */
@NullMarked
package dev.seedlog.cli.image;

import org.jspecify.annotations.NullMarked;
