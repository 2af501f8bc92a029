/** Checks list-append transactions as Elle does, by inferring the transaction order from the values read. */
@NullMarked
package dev.seedlog.histories.lists;

import org.jspecify.annotations.NullMarked;
