package dev.seedlog.real.plugin;

import dev.seedlog.base.config.JaasEntry;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.sasl.SaslException;

/** Presents login modules from Seedlog's configuration to the JDK, whatever the name of the login context. */
public final class JaasModules extends Configuration {

    private final List<JaasEntry> modules;

    public JaasModules(List<JaasEntry> modules) {
        this.modules = modules;
    }

    public List<AppConfigurationEntry> entries() {
        return modules.stream().map(entry -> new AppConfigurationEntry(entry.module(),
                AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, entry.options())).toList();
    }

    @Override
    public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
        return entries().toArray(new AppConfigurationEntry[0]);
    }

    /** Runs SASL code that takes its credentials from the current subject. */
    public static <T> T runAs(Subject subject, Callable<T> action) throws SaslException {
        try {
            return Subject.callAs(subject, action);
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            throw e.getCause() instanceof SaslException failure ? failure : new SaslException("SASL failed", e);
        }
    }
}
