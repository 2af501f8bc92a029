package dev.seedlog.base.config.security;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.SslConfigKeys;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The protocol versions, ciphers and implementations that TLS may use. All values are standard JDK names.
 *
 * @param protocol {@code ssl.protocol}: the highest version
 * @param enabledProtocols {@code ssl.enabled.protocols}: the accepted versions
 * @param cipherSuites {@code ssl.cipher.suites}: the accepted ciphers; empty for the JDK's selection
 * @param provider {@code ssl.provider}
 * @param keyManager {@code ssl.keymanager.algorithm}
 * @param trustManager {@code ssl.trustmanager.algorithm}
 * @param secureRandom {@code ssl.secure.random.implementation}
 */
public record TlsAlgorithms(String protocol, List<String> enabledProtocols, List<String> cipherSuites,
        @Nullable String provider,
        String keyManager, String trustManager, @Nullable String secureRandom) {

    static TlsAlgorithms of(Config config) {
        return new TlsAlgorithms(config.getRequiredString(SslConfigKeys.PROTOCOL),
                config.getList(SslConfigKeys.ENABLED_PROTOCOLS), config.getList(SslConfigKeys.CIPHER_SUITES),
                config.getString(SslConfigKeys.PROVIDER), config.getRequiredString(SslConfigKeys.KEYMANAGER_ALGORITHM),
                config.getRequiredString(SslConfigKeys.TRUSTMANAGER_ALGORITHM),
                config.getString(SslConfigKeys.SECURE_RANDOM_IMPLEMENTATION));
    }
}
