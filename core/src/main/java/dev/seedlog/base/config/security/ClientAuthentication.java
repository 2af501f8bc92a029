package dev.seedlog.base.config.security;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.SslConfigKeys;
import java.util.Locale;

/** Whether clients need a certificate ({@code ssl.client.auth}). */
public enum ClientAuthentication {
    /** Clients are not asked for a certificate. */
    NONE,
    /** Clients without a certificate are accepted. An invalid certificate is rejected. */
    REQUESTED,
    /** Clients without a certificate are rejected. */
    REQUIRED;

    static ClientAuthentication of(Config config) {
        return valueOf(config.getRequiredString(SslConfigKeys.CLIENT_AUTH).toUpperCase(Locale.ROOT));
    }
}
