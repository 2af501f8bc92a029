package dev.seedlog.real.plugin;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.security.PluginConfig;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Removes configured secrets from the messages of exceptions that a plugin throws while it starts. */
public final class PluginSecrets {

    private static final Pattern SECRET_NAME =
            Pattern.compile(
                    "(?i)^user_|pass|pwd|secret|credential|user.info|authorization|jaas|(token|key|assertion)$");
    private static final Pattern URL_CREDENTIALS = Pattern.compile("(?<=://)[^/@\\s]+(?=@)");
    private static final String HIDDEN = "(hidden)";

    private final List<String> values = new ArrayList<>();

    /** The secrets in a plugin's settings and login module options. */
    public static PluginSecrets of(PluginConfig config) {
        PluginSecrets secrets = new PluginSecrets();
        config.settings().entries().forEach(entry -> secrets.add(entry.name(), entry.value()));
        config.settings().unknownEntries().forEach(entry -> secrets.add(entry.name(), entry.value()));
        config.modules().forEach(module -> module.options().forEach(secrets::add));
        return secrets;
    }

    /** Adds a value if its name suggests that it is a secret. */
    public void add(String name, String value) {
        if (!value.isBlank() && SECRET_NAME.matcher(name).find()) {
            values.add(value.strip());
            // A secret may contain a shorter secret.
            values.sort(Comparator.comparingInt(String::length).reversed());
        }
    }

    /** Describes a failure and its root cause. */
    public String describe(Throwable failure) {
        if (failure instanceof ConfigException) {
            return String.valueOf(failure.getMessage());
        }
        Throwable root = PluginFailures.rootCause(failure);
        if (root instanceof ClassNotFoundException) {
            return "class " + root.getMessage() + " was not found; add its jar to CLASSPATH";
        }
        String text = failure + (failure.getCause() == null ? "" : ", caused by " + root);
        for (String value : values) {
            text = text.replace(value, HIDDEN);
        }
        return URL_CREDENTIALS.matcher(text).replaceAll(HIDDEN);
    }
}
