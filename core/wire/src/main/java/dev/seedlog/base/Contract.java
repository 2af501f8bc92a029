package dev.seedlog.base;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Declares how a method's result depends on its arguments. NullAway recognizes this annotation by name. */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface Contract {

    /** One constraint for each argument, then the effect: {@code "!null -> !null"} or {@code "false, _ -> fail"}. */
    String value();
}
