package dev.seedlog.base.config;

import java.util.List;

/** The file of login modules that the system property {@code java.security.auth.login.config} names. */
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
