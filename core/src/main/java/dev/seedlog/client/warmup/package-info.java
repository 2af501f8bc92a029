/** A short workload of the other clients, which loads the classes of a node's request paths. */
@NullMarked
package dev.seedlog.client.warmup;

import org.jspecify.annotations.NullMarked;
