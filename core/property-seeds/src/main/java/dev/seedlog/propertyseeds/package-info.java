/** Makes the jqwik properties of all modules repeatable. Only tests depend on this package. */
@NullMarked
package dev.seedlog.propertyseeds;

import org.jspecify.annotations.NullMarked;
