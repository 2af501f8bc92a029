package dev.seedlog.real;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.security.TlsConfig;
import dev.seedlog.real.tls.CertificateAuthority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Certificates for the tests of this JVM, which are created once. */
public final class TestCertificates {

    private static final String HERE = "san=dns:localhost,ip:127.0.0.1";
    private static TestCertificates instance;

    private final String authority;
    private final CertificateAuthority.Issued node;
    private final CertificateAuthority.Issued client;
    private final CertificateAuthority.Issued elsewhere;
    private final CertificateAuthority.Issued expired;
    private final CertificateAuthority.Issued selfSigned;

    private TestCertificates(Path directory) throws IOException {
        CertificateAuthority trusted = CertificateAuthority.at(directory.resolve("trusted"), "password");
        authority = trusted.certificate();
        node = trusted.issue("node", "CN=node,O=Test", "-ext", HERE);
        client = trusted.issue("client", "CN=client,O=Test");
        elsewhere = trusted.issue("elsewhere", "CN=elsewhere,O=Test", "-ext",
                "san=dns:elsewhere,dns:*.brokers.default.svc.cluster.local");
        expired = trusted.issue("expired", "CN=expired,O=Test", "-ext", HERE, "-startdate", "-10d", "-validity", "5");
        selfSigned = CertificateAuthority.at(directory.resolve("other"), "password").issued("authority");
    }

    /** The certificates. */
    public static synchronized TestCertificates get() {
        if (instance == null) {
            try {
                Path directory = Files.createTempDirectory("seedlog-certificates-");
                instance = new TestCertificates(directory);
                Files.delete(directory.resolve("trusted"));
                Files.delete(directory.resolve("other"));
                Files.delete(directory);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return instance;
    }

    /** The certificate that signed all others, except {@link #selfSigned()}. */
    public String authority() {
        return authority;
    }

    /** The certificate of a node on this host. */
    public CertificateAuthority.Issued node() {
        return node;
    }

    public CertificateAuthority.Issued client() {
        return client;
    }

    /** The certificate of nodes on other hosts: the host elsewhere, and the pods of the service brokers. */
    public CertificateAuthority.Issued elsewhere() {
        return elsewhere;
    }

    /** The expired certificate of a node on this host. */
    public CertificateAuthority.Issued expired() {
        return expired;
    }

    /** A certificate that no authority has signed. */
    public CertificateAuthority.Issued selfSigned() {
        return selfSigned;
    }

    /** Settings with a key in PEM; null without one. Additional settings follow as names and values. */
    public Map<String, String> settings(CertificateAuthority.Issued own, String... more) throws IOException {
        Map<String, String> settings = new TreeMap<>();
        if (own != null) {
            settings.put("ssl.keystore.type", "PEM");
            settings.put("ssl.keystore.key", own.keyAsPem());
            settings.put("ssl.keystore.certificate.chain", own.certificatesAsPem());
        }
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.certificates", authority);
        for (int i = 0; i < more.length; i += 2) {
            settings.put(more[i], more[i + 1]);
        }
        return settings;
    }

    /** The same settings, as a node reads them. */
    public TlsConfig config(CertificateAuthority.Issued own, String... more) {
        try {
            return configOf(settings(own, more));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static TlsConfig configOf(Map<String, String> settings) {
        List<ConfigEntry> entries = new ArrayList<>();
        settings.forEach((name, value) -> entries.add(new ConfigEntry(name, value, "test")));
        return TlsConfig.of(Config.of(entries));
    }
}
