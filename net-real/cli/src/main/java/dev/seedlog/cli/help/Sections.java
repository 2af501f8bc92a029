package dev.seedlog.cli.help;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Groups the subcommands into sections on a command's help page. Subcommands without a section come last. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Sections {

    /** The sections, in the order of the help. */
    Section[] value();

    /** A section heading and the subcommands listed under it. */
    @interface Section {

        /** The title, without a colon. */
        String title();

        /** The names of the subcommands. The help leaves out those that are not installed. */
        String[] commands();
    }
}
