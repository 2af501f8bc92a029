/** The origin, status and result of an append. */
@NullMarked
package dev.seedlog.log.append;

import org.jspecify.annotations.NullMarked;
