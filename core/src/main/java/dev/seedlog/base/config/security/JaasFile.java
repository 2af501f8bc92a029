package dev.seedlog.base.config.security;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.JaasEntry;
import java.util.List;

/** The JAAS configuration file named by the system property {@code java.security.auth.login.config}. */
@FunctionalInterface
public interface JaasFile {

    /** There is no such file. */
    JaasFile NONE = name -> List.of();

    /**
     * The login modules of a section, in order; empty if there is no such section. Any thread may call this.
     *
     * @throws ConfigException if the file cannot be read
     */
    List<JaasEntry> section(String name);
}
