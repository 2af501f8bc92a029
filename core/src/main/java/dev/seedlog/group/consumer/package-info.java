/** Groups of the consumer protocol (KIP-848). */
@NullMarked
package dev.seedlog.group.consumer;

import org.jspecify.annotations.NullMarked;
