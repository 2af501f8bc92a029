package dev.seedlog.testkit;

import dev.seedlog.real.tls.CertificateAuthority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The PEM-encoded TLS certificate shared by all embedded brokers in this JVM. It is generated only once, because
 * running keytool takes about a second.
 *
 * @param key the private key
 * @param chain the broker certificate, followed by the CA certificate
 * @param authority the CA certificate that clients trust
 */
record LocalhostCertificate(String key, String chain, String authority) {

    private static @Nullable LocalhostCertificate instance;

    static synchronized LocalhostCertificate get() {
        if (instance == null) {
            try {
                instance = generate();
            } catch (IOException e) {
                throw new UncheckedIOException("failed to generate the brokers' certificate: " + e.getMessage(), e);
            }
        }
        return instance;
    }

    private static LocalhostCertificate generate() throws IOException {
        Path directory = Files.createTempDirectory("seedlog-certificate-");
        Path store = directory.resolve("authority.p12");
        try {
            CertificateAuthority authority = CertificateAuthority.at(store, "temporary");
            CertificateAuthority.Issued broker = authority.issue("broker", "CN=localhost",
                    "-ext", "san=dns:localhost,ip:127.0.0.1");
            return new LocalhostCertificate(broker.keyAsPem(), broker.certificatesAsPem(), authority.certificate());
        } finally {
            Files.deleteIfExists(store);
            Files.delete(directory);
        }
    }
}
