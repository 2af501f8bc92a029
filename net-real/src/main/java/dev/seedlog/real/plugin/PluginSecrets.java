package dev.seedlog.real.plugin;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.security.PluginConfig;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Removes secrets from text that a plugin or library has written: log messages, exceptions and console output. Such
 * code may quote anything that it was given, so three kinds of secret are hidden: the secrets in the configuration of
 * any plugin, the secrets in the call that the current thread is making, and text that has the form of a credential.
 */
public final class PluginSecrets {

    private static final Pattern SECRET_NAME =
            Pattern.compile(
                    "(?i)^user_|pass|pwd|secret|credential|user.info|authorization|jaas|(token|key|assertion)$");
    /**
     * The first group of each pattern is the secret: in a URL's user information or query, a JSON Web Token, an HTTP
     * header or OAuth JSON.
     */
    private static final List<Pattern> CREDENTIALS = Stream.of("://([^/@\\s]++)@",
            "://[^?\\s]{0,1024}+\\?([^\\s\"]++)",
            "(?<![\\w-])(eyJ[\\w-]*+\\.[\\w.-]++)", "(?i)authorization\\W{1,4}(?:basic|bearer) ([\\w.~+/=-]++)",
            "_token\" ?: ?\"([^\"]++)").map(Pattern::compile).toList();
    /** A secret is recognized by its beginning, because searching for a huge password takes quadratic time. */
    private static final int MAX_SEARCHED_LENGTH = 128;
    private static final String HIDDEN = "(hidden)";

    private static final Set<String> CONFIGURED = ConcurrentHashMap.newKeySet();
    /** Not shared between threads, or a client could erase other log messages by sending their text as a password. */
    private static final ThreadLocal<List<String>> OF_CALL = ThreadLocal.withInitial(List::of);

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
    public void add(String name, @Nullable String value) {
        if (value != null && SECRET_NAME.matcher(name).find()) {
            add(value);
        }
    }

    /** Adds a value that is known to be a secret. */
    public void add(String value) {
        if (!value.isBlank()) {
            values.add(value.strip());
        }
    }

    /** Hides these secrets on all threads until the process exits. */
    void hidePermanently() {
        CONFIGURED.addAll(values);
    }

    /** Hides these secrets on this plugin thread until the current call ends. */
    public void hideDuringCall() {
        OF_CALL.set(values);
    }

    static void endCall() {
        OF_CALL.remove();
    }

    /** Replaces each secret in a text. Secrets may overlap. Any thread may call this method. */
    public static String redact(String text) {
        BitSet hidden = new BitSet();
        Stream.concat(CONFIGURED.stream(), OF_CALL.get().stream()).forEach(secret -> {
            String prefix = secret.substring(0, Math.min(secret.length(), MAX_SEARCHED_LENGTH));
            for (int at = text.indexOf(prefix); at >= 0; at = text.indexOf(prefix, at + prefix.length())) {
                hidden.set(at, Math.min(text.length(), at + secret.length()));
            }
        });
        for (Pattern form : CREDENTIALS) {
            form.matcher(text).results().forEach(match -> hidden.set(match.start(1), match.end(1)));
        }
        StringBuilder redacted = new StringBuilder();
        int copied = 0;
        for (int at = hidden.nextSetBit(0); at >= 0; at = hidden.nextSetBit(copied)) {
            redacted.append(text, copied, at).append(HIDDEN);
            copied = hidden.nextClearBit(at);
        }
        return redacted.append(text, copied, text.length()).toString();
    }

    /** Describes a failure and its root cause. */
    static String describe(Throwable failure) {
        if (failure instanceof ConfigException) {
            return String.valueOf(failure.getMessage());
        }
        Throwable root = PluginFailures.rootCause(failure);
        if (root instanceof ClassNotFoundException) {
            return "class " + root.getMessage() + " was not found; add its jar to CLASSPATH";
        }
        return redact(failure + (failure.getCause() == null ? "" : ", caused by " + root));
    }
}
