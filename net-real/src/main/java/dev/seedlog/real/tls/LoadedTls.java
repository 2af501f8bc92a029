package dev.seedlog.real.tls;

import dev.seedlog.base.config.security.ClientAuthentication;
import dev.seedlog.base.config.security.TlsAlgorithms;
import dev.seedlog.base.config.security.TlsConfig;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * A ready-to-use snapshot of the keys and certificates loaded from one TLS configuration.
 *
 * @param config the configuration
 * @param keys the key store
 * @param trusted the trust store
 * @param own the certificates in the key store
 * @param context creates the TLS engines
 */
record LoadedTls(TlsConfig config, StoreFile keys, StoreFile trusted, OwnCertificates own, SSLContext context) {

    /**
     * Reads the key store and the trust store.
     *
     * @throws GeneralSecurityException if they cannot be used
     * @throws IOException if they cannot be read; the message names the store
     */
    static LoadedTls load(TlsConfig config) throws GeneralSecurityException, IOException {
        StoreFile keys = null;
        StoreFile trusted = null;
        String reading = "key store " + config.keyStore();
        try {
            // The key is in ssl.keystore.location (ssl.keystore.type, ssl.keystore.password), or in ssl.keystore.key
            // and ssl.keystore.certificate.chain. ssl.key.password decrypts it.
            keys = StoreFile.read(config.keyStore(), true);
            KeyStore keyStore = keys.load();
            OwnCertificates own = OwnCertificates.of(keyStore);
            KeyManager[] managers = keyManagers(config.algorithms(), keyStore, keys.keyPassword());
            reading = "trust store " + config.trustStore();
            // The certificates are in ssl.truststore.location (ssl.truststore.type, ssl.truststore.password), or in
            // ssl.truststore.certificates.
            trusted = StoreFile.read(config.trustStore(), false);
            TrustManagerFactory trust = trustManagers(config.algorithms(), trusted.load());
            reading = "TLS algorithms";
            SSLContext context = context(config.algorithms());
            context.init(managers, trust.getTrustManagers(), random(config.algorithms()));
            LoadedTls loaded = new LoadedTls(config, keys, trusted, own, context);
            loaded.engine(context.createSSLEngine(), false);
            return loaded;
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new IOException(reading + ": " + reasonOf(e), e);
        }
    }

    private static String reasonOf(Exception failure) {
        return failure.getMessage() == null ? "it is corrupt or has a different format ("
                + failure.getClass().getSimpleName() + ")" : failure.getMessage();
    }

    private static KeyManager @Nullable [] keyManagers(TlsAlgorithms algorithms, @Nullable KeyStore store,
            char @Nullable [] password)
            throws GeneralSecurityException {
        if (store == null) {
            return null;
        }
        // The factory implements ssl.keymanager.algorithm.
        KeyManagerFactory factory = algorithms.provider() == null
                ? KeyManagerFactory.getInstance(algorithms.keyManager())
                : KeyManagerFactory.getInstance(algorithms.keyManager(), algorithms.provider());
        factory.init(store, password);
        return factory.getKeyManagers();
    }

    /** A null store stands for the JDK's own certificates. */
    private static TrustManagerFactory trustManagers(TlsAlgorithms algorithms, @Nullable KeyStore store)
            throws GeneralSecurityException {
        // The factory implements ssl.trustmanager.algorithm.
        TrustManagerFactory factory = algorithms.provider() == null
                ? TrustManagerFactory.getInstance(algorithms.trustManager())
                : TrustManagerFactory.getInstance(algorithms.trustManager(), algorithms.provider());
        factory.init(store);
        return factory;
    }

    private static SSLContext context(TlsAlgorithms algorithms) throws GeneralSecurityException {
        // ssl.provider, or else the JDK, implements ssl.protocol.
        return algorithms.provider() == null ? SSLContext.getInstance(algorithms.protocol())
                : SSLContext.getInstance(algorithms.protocol(), algorithms.provider());
    }

    private static @Nullable SecureRandom random(TlsAlgorithms algorithms) throws GeneralSecurityException {
        // Without ssl.secure.random.implementation, the context chooses the generator.
        return algorithms.secureRandom() == null ? null : SecureRandom.getInstance(algorithms.secureRandom());
    }

    /** Configures a new engine. */
    SSLEngine engine(SSLEngine engine, boolean client) {
        engine.setUseClientMode(client);
        SSLParameters parameters = engine.getSSLParameters();
        // ssl.enabled.protocols and ssl.cipher.suites replace the defaults of the JDK.
        List<String> protocols = config.algorithms().enabledProtocols();
        List<String> ciphers = config.algorithms().cipherSuites();
        if (!protocols.isEmpty()) {
            parameters.setProtocols(protocols.toArray(String[]::new));
        }
        if (!ciphers.isEmpty()) {
            parameters.setCipherSuites(ciphers.toArray(String[]::new));
        }
        if (client) {
            // An empty ssl.endpoint.identification.algorithm accepts a certificate for any host.
            parameters.setEndpointIdentificationAlgorithm(config.verifiesHosts() ? "HTTPS" : null);
        } else if (config.clientAuthentication() == ClientAuthentication.REQUIRED) {
            // ssl.client.auth decides whether a server asks for a certificate.
            parameters.setNeedClientAuth(true);
        } else if (config.clientAuthentication() == ClientAuthentication.REQUESTED) {
            parameters.setWantClientAuth(true);
        }
        engine.setSSLParameters(parameters);
        return engine;
    }

    /** Whether the files still have this content. */
    boolean isCurrent() {
        try {
            return keys.hasContentOf(StoreFile.read(config.keyStore(), true))
                    && trusted.hasContentOf(StoreFile.read(config.trustStore(), false));
        } catch (IOException e) {
            return false;
        }
    }
}
