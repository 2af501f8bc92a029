/** Describes metadata changes in sentences for the operator's log. */
@NullMarked
package dev.seedlog.metadata.change;

import org.jspecify.annotations.NullMarked;
