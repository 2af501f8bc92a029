/**
 * Basic types for identifiers, byte ranges, invariant checks and rate limits. This package depends on no other Seedlog
 * package.
 */
@NullMarked
package dev.seedlog.base;

import org.jspecify.annotations.NullMarked;
