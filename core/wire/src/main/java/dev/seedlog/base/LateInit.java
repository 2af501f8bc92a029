package dev.seedlog.base;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field that is set after the constructor, but before its first read. NullAway does not check that order. It
 * does check that no code assigns null.
 *
 * <p>A field that is compared with null, or that becomes null again, is nullable instead.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.FIELD)
public @interface LateInit {
}
