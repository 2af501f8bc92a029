package dev.seedlog.base;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field that is initialized after construction but before it is first read. NullAway does not verify that
 * order, but does verify that null is never assigned to the field.
 *
 * <p>If a field is compared with null or reset to null, declare it nullable instead.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.FIELD)
public @interface LateInit {
}
