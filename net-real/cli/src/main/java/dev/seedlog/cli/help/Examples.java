package dev.seedlog.cli.help;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the examples on a command's help page. A command without examples shows the first example of each
 * subcommand.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Examples {

    /** Lines for a shell. The help does not wrap them, so that they can be copied. */
    String[] value();
}
