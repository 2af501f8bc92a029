/** Identifiers, byte ranges, invariants and limits. This package uses no other package of the project. */
@NullMarked
package dev.seedlog.base;

import org.jspecify.annotations.NullMarked;
