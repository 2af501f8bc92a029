package dev.seedlog.base;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** States how the result of a method follows from its arguments. NullAway recognizes this annotation by its name. */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface Contract {

    /** One constraint for each argument, then the effect: {@code "!null -> !null"} or {@code "false, _ -> fail"}. */
    String value();
}
