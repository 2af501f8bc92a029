/** Makes the jqwik property-based tests in all modules reproducible. Only tests depend on this package. */
@NullMarked
package dev.seedlog.propertyseeds;

import org.jspecify.annotations.NullMarked;
