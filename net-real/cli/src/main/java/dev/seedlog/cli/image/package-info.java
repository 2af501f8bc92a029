/**
 * The variables, paths and files of the images {@code apache/kafka} and {@code bitnami/kafka}, as configuration of a
 * node. Begin with {@link dev.seedlog.cli.image.ImageEnvironment}. Variables that only spell a key, such as
 * {@code KAFKA_NUM_PARTITIONS}, also work outside of the image and are not handled here.
 */
@NullMarked
package dev.seedlog.cli.image;

import org.jspecify.annotations.NullMarked;
