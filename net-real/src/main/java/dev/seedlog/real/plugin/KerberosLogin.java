package dev.seedlog.real.plugin;

import dev.seedlog.base.config.JaasEntry;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.env.plugin.PluginException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KeyTab;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/** Obtains credentials through the JDK's {@code Krb5LoginModule}, and explains Kerberos errors. */
final class KerberosLogin {

    private static final String CHECK_KEYTAB = "the keytab does not match the KDC; export the keytab again";
    private static final String CHECK_KDC = "check that the KDC is running, and its address in krb5.conf";
    /** Pairs of a text in the JDK's error and the usual remedy. The JDK does not expose Kerberos error codes. */
    private static final List<List<String>> HINTS = List.of(
            List.of("Checksum failed", CHECK_KEYTAB),
            List.of("Cannot find key of appropriate type", CHECK_KEYTAB),
            List.of("version of key is not available", CHECK_KEYTAB),
            List.of("Pre-authentication information was invalid", CHECK_KEYTAB),
            List.of("Server not found in Kerberos", "the service and host names must match the broker's principal"),
            List.of("Clock skew", "synchronize the clocks of both hosts and the KDC"),
            List.of("Cannot locate", "specify krb5.conf with -Djava.security.krb5.conf=FILE"),
            List.of("java.net.", CHECK_KDC));

    private final Map<String, String> options;

    /** {@code options} are the login module's options. Passwords are never prompted for. */
    KerberosLogin(Map<String, String> options) {
        this.options = new LinkedHashMap<>(options);
        this.options.put("doNotPrompt", "true");
    }

    boolean usesKeytab() {
        return Boolean.parseBoolean(options.get("useKeyTab"));
    }

    boolean usesTicketCache() {
        return Boolean.parseBoolean(options.get("useTicketCache"));
    }

    @Nullable String option(String name) {
        return options.get(name);
    }

    /** Loads the principal's keys without contacting the KDC. The JDK rereads the keytab whenever the file changes. */
    Subject loadKeytab() throws PluginException {
        if (!usesKeytab() || options.getOrDefault("principal", "*").equals("*")) {
            throw PluginException.failed("the login module needs useKeyTab=true, keyTab=\"FILE\" and"
                    + " principal=\"SERVICE/HOST@REALM\"");
        }
        Map<String, String> local = new LinkedHashMap<>(options);
        local.keySet().removeAll(List.of("useTicketCache", "ticketCache", "renewTGT"));
        local.put("isInitiator", "false");
        local.put("storeKey", "true");
        Subject subject = runLoginModule(local);
        for (KerberosPrincipal principal : subject.getPrincipals(KerberosPrincipal.class)) {
            if (subject.getPrivateCredentials(KeyTab.class).stream()
                    .anyMatch(keytab -> keytab.getKeys(principal).length > 0)) {
                return subject;
            }
        }
        throw PluginException.failed(missingKey());
    }

    /** Obtains a ticket-granting ticket from the ticket cache or the KDC. */
    Subject obtainTicket() throws PluginException {
        return runLoginModule(options);
    }

    private String missingKey() {
        return "the keytab " + options.getOrDefault("keyTab", "(default)")
                + " is missing, unreadable, or has no key for "
                + options.get("principal") + "; list its keys with klist -k";
    }

    private Subject runLoginModule(Map<String, String> with) throws PluginException {
        try {
            Subject subject = new Subject();
            new LoginContext("seedlog", subject, null,
                    new JaasModules(List.of(new JaasEntry(SaslMechanism.GSSAPI.loginModule(), with)))).login();
            return subject;
        } catch (LoginException e) {
            // The module falls back to prompting for a name or password if it finds no other credential.
            if (String.valueOf(e.getMessage()).startsWith("Unable to obtain")) {
                throw PluginException.failed(usesKeytab() ? missingKey()
                        : "the Kerberos ticket cache has no ticket, or the ticket has expired; run kinit, or configure"
                                + " a keytab in sasl.jaas.config or the JAAS file (KafkaClient for commands)");
            }
            throw PluginException.failed("failed to obtain Kerberos credentials for "
                    + options.getOrDefault("principal", "the current user") + ": " + explain(e));
        }
    }

    /** The JDK's description of a Kerberos error, which contains no keys, followed by the usual remedy. */
    static String explain(Exception failure) {
        Throwable cause = failure instanceof SaslException && failure.getCause() != null ? failure.getCause() : failure;
        Throwable root = PluginFailures.rootCause(failure);
        String message = Objects.requireNonNullElse(cause.getMessage(), root.getClass().getSimpleName()).lines()
                .findFirst().orElse("");
        String searched = message + root;
        return message + HINTS.stream().filter(hint -> searched.contains(hint.get(0))).findFirst()
                .map(hint -> "; " + hint.get(1)).orElse("");
    }
}
