/** Checks that registers are linearizable. */
@NullMarked
package dev.seedlog.histories.register;

import org.jspecify.annotations.NullMarked;
