/**
 * The commands {@code tier describe}, {@code verify} and {@code restore}. They read the objects of {@code
 * dev.seedlog.tier.bucket} without the cluster that has written them. Begin with {@code Bucket}.
 */
@NullMarked
package dev.seedlog.cli.tier;

import org.jspecify.annotations.NullMarked;
