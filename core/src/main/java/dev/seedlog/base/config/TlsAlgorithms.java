package dev.seedlog.base.config;

import java.util.List;

/**
 * The protocol versions, ciphers and implementations that TLS may use. Names are those of the JDK.
 *
 * @param protocol {@code ssl.protocol}: the highest version
 * @param enabledProtocols {@code ssl.enabled.protocols}: the accepted versions
 * @param cipherSuites {@code ssl.cipher.suites}: the accepted ciphers; empty for the JDK's selection
 * @param provider {@code ssl.provider}, or null
 * @param keyManager {@code ssl.keymanager.algorithm}
 * @param trustManager {@code ssl.trustmanager.algorithm}
 * @param secureRandom {@code ssl.secure.random.implementation}, or null
 */
public record TlsAlgorithms(String protocol, List<String> enabledProtocols, List<String> cipherSuites, String provider,
        String keyManager, String trustManager, String secureRandom) {

    static TlsAlgorithms of(Config config) {
        return new TlsAlgorithms(config.getString(SslConfigKeys.PROTOCOL),
                config.getList(SslConfigKeys.ENABLED_PROTOCOLS), config.getList(SslConfigKeys.CIPHER_SUITES),
                config.getString(SslConfigKeys.PROVIDER), config.getString(SslConfigKeys.KEYMANAGER_ALGORITHM),
                config.getString(SslConfigKeys.TRUSTMANAGER_ALGORITHM),
                config.getString(SslConfigKeys.SECURE_RANDOM_IMPLEMENTATION));
    }
}
