/**
 * The commands {@code tier describe}, {@code verify}, {@code restore} and {@code adopt}. The first three read tiered
 * storage objects (see {@code dev.seedlog.tier.bucket}) directly, and do not need the cluster that wrote them. Start
 * with {@code Bucket}.
 */
@NullMarked
package dev.seedlog.cli.tier;

import org.jspecify.annotations.NullMarked;
