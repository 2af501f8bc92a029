package dev.seedlog.sim.driver;

import dev.seedlog.real.tls.CertificateAuthority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The PEM-encoded TLS certificate that all brokers of a test cluster share, from a temporary certificate authority.
 *
 * @param key the private key
 * @param chain the broker certificate, followed by the CA certificate
 * @param authority the CA certificate that clients trust
 */
public record BrokerCertificate(String key, String chain, String authority) {

    private static @Nullable BrokerCertificate localhost;

    /** The certificate for the loopback interface. It is generated only once, because keytool takes about a second. */
    public static synchronized BrokerCertificate localhost() {
        if (localhost == null) {
            localhost = generate(List.of());
        }
        return localhost;
    }

    /** Generates a certificate for the loopback interface, and for these host names or IP addresses. */
    public static BrokerCertificate generate(List<String> hosts) {
        String names = Stream.concat(Stream.of("localhost", "127.0.0.1"), hosts.stream()).distinct()
                .map(host -> (isIpAddress(host) ? "ip:" : "dns:") + host).collect(Collectors.joining(","));
        try {
            return issue(names);
        } catch (IOException e) {
            throw new UncheckedIOException("failed to generate the brokers' certificate: " + e.getMessage(), e);
        }
    }

    /** Whether a host is an IPv4 or IPv6 address, rather than a name. */
    public static boolean isIpAddress(String host) {
        return host.matches("[0-9.]+|.*:.*");
    }

    /** The broker settings that use this certificate on all TLS listeners. */
    public Map<String, String> brokerConfig() {
        return Map.of("ssl.keystore.type", "PEM", "ssl.keystore.key", key, "ssl.keystore.certificate.chain", chain);
    }

    private static BrokerCertificate issue(String alternativeNames) throws IOException {
        Path directory = Files.createTempDirectory("seedlog-certificate-");
        Path store = directory.resolve("authority.p12");
        try {
            CertificateAuthority authority = CertificateAuthority.at(store, "temporary");
            CertificateAuthority.Issued broker = authority.issue("broker", "CN=localhost",
                    "-ext", "san=" + alternativeNames);
            return new BrokerCertificate(broker.keyAsPem(), broker.certificatesAsPem(), authority.certificate());
        } finally {
            Files.deleteIfExists(store);
            Files.delete(directory);
        }
    }
}
