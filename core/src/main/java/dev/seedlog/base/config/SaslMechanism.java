package dev.seedlog.base.config;

import java.util.Optional;

/**
 * The supported SASL mechanisms, each with the Kafka login module name that is used for it in {@code sasl.jaas.config}.
 */
public enum SaslMechanism {

    /** A password in plain text (RFC 4616). */
    PLAIN("PLAIN", "org.apache.kafka.common.security.plain.PlainLoginModule"),
    /** A salted challenge and response with SHA-256 (RFC 7677). */
    SCRAM_SHA_256("SCRAM-SHA-256", JaasEntry.SCRAM_MODULE),
    /** A salted challenge and response with SHA-512. */
    SCRAM_SHA_512("SCRAM-SHA-512", JaasEntry.SCRAM_MODULE),
    /** A signed token (RFC 7628). */
    OAUTHBEARER("OAUTHBEARER", "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule"),
    /** A Kerberos service ticket (RFC 4752). */
    GSSAPI("GSSAPI", "com.sun.security.auth.module.Krb5LoginModule");

    private final String mechanismName;
    private final String loginModule;

    SaslMechanism(String mechanismName, String loginModule) {
        this.mechanismName = mechanismName;
        this.loginModule = loginModule;
    }

    /** The mechanism with this name, if it is supported. */
    public static Optional<SaslMechanism> find(String name) {
        for (SaslMechanism mechanism : values()) {
            if (mechanism.mechanismName.equals(name)) {
                return Optional.of(mechanism);
            }
        }
        return Optional.empty();
    }

    /** The name on the wire and in configurations, such as SCRAM-SHA-256. */
    public String mechanismName() {
        return mechanismName;
    }

    /** The class name of the mechanism's standard login module. */
    public String loginModule() {
        return loginModule;
    }

    /** Whether the mechanism is one of SCRAM. */
    public boolean isScram() {
        return this == SCRAM_SHA_256 || this == SCRAM_SHA_512;
    }
}
