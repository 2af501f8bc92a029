package dev.seedlog.real.tls;

import dev.seedlog.real.disk.Platform;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * Issues certificates for local clusters and tests, using the JDK's keytool. A production cluster should use its own
 * certificate authority.
 */
public final class CertificateAuthority {

    private static final String ALIAS = "authority";
    private static final String STORE_TYPE = "PKCS12";
    private static final int LINE_CHARACTERS = 64;

    private final Path store;
    private final String password;

    private CertificateAuthority(Path store, String password) {
        this.store = store;
        this.password = password;
    }

    /**
     * Opens an authority, or creates it if the file does not exist.
     *
     * @param store the file with its keys
     * @param password the password of the file, of at least six characters
     * @throws IOException if keytool fails
     */
    public static CertificateAuthority at(Path store, String password) throws IOException {
        CertificateAuthority authority = new CertificateAuthority(store, password);
        if (!Files.exists(store)) {
            // Strict verifiers, such as Python 3.13, reject an authority without a key usage.
            authority.generate(ALIAS, "CN=Seedlog local authority", List.of("-ext", "bc:critical=ca:true",
                    "-ext", "ku:critical=keyCertSign,cRLSign", "-validity", "3650"));
        }
        return authority;
    }

    /**
     * Issues a certificate with a new key.
     *
     * @param alias the name of the entry, unique in this authority
     * @param distinguishedName such as {@code CN=alice}
     * @param options additional options for {@code keytool -genkeypair}, such as {@code -ext san=dns:localhost}
     * @throws IOException if keytool fails
     */
    public Issued issue(String alias, String distinguishedName, String... options) throws IOException {
        List<String> all = new ArrayList<>(List.of("-signer", ALIAS, "-validity", "365"));
        all.addAll(List.of(options));
        generate(alias, distinguishedName, all);
        return issued(alias);
    }

    /** The certificate and key that were issued under this name. */
    public Issued issued(String alias) throws IOException {
        try {
            KeyStore all = load();
            return new Issued((PrivateKey) all.getKey(alias, password.toCharArray()),
                    List.of(all.getCertificateChain(alias)));
        } catch (GeneralSecurityException e) {
            throw new IOException("failed to read " + store, e);
        }
    }

    /** The certificate of the authority in PEM, which others must trust. */
    public String certificate() throws IOException {
        return issued(ALIAS).certificatesAsPem();
    }

    private KeyStore load() throws IOException, GeneralSecurityException {
        KeyStore all = KeyStore.getInstance(STORE_TYPE);
        try (InputStream in = Files.newInputStream(store)) {
            all.load(in, password.toCharArray());
        }
        return all;
    }

    private void generate(String alias, String distinguishedName, List<String> options) throws IOException {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "keytool")
                .toString(), "-J-XX:TieredStopAtLevel=1", "-genkeypair", "-alias", alias, "-dname", distinguishedName,
                "-keyalg", "EC", "-groupname", "secp256r1", "-storetype", STORE_TYPE, "-keystore", store.toString(),
                "-storepass:env", "SEEDLOG_STORE_PASSWORD"));
        command.addAll(options);
        ProcessBuilder keytool = new ProcessBuilder(command).redirectErrorStream(true);
        keytool.environment().put("SEEDLOG_STORE_PASSWORD", password);
        Process process = keytool.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            if (process.waitFor() != 0) {
                throw new IOException("keytool failed to create the certificate " + distinguishedName + ": "
                        + output.strip());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while keytool created a certificate", e);
        }
    }

    /**
     * A certificate with its key.
     *
     * @param key the private key
     * @param chain the certificate, followed by the CA certificate
     */
    public record Issued(PrivateKey key, List<Certificate> chain) {

        /** The private key in PEM, without a password. */
        public String keyAsPem() {
            return pem("PRIVATE KEY", key.getEncoded());
        }

        /** The certificates in PEM. */
        public String certificatesAsPem() throws IOException {
            StringBuilder all = new StringBuilder();
            try {
                for (Certificate certificate : chain) {
                    all.append(pem("CERTIFICATE", certificate.getEncoded()));
                }
            } catch (GeneralSecurityException e) {
                throw new IOException("failed to encode a certificate", e);
            }
            return all.toString();
        }

        /** Writes both to a PKCS12 file. */
        public void writeTo(Path file, String password) throws IOException {
            try (OutputStream out = Files.newOutputStream(Platform.createPrivate(file))) {
                KeyStore store = KeyStore.getInstance(STORE_TYPE);
                store.load(null, null);
                store.setKeyEntry("key", key, password.toCharArray(), chain.toArray(Certificate[]::new));
                store.store(out, password.toCharArray());
            } catch (GeneralSecurityException e) {
                throw new IOException("failed to write " + file, e);
            }
        }

        private static String pem(String label, byte[] bytes) {
            return "-----BEGIN " + label + "-----\n"
                    + Base64.getMimeEncoder(LINE_CHARACTERS, new byte[] {'\n'}).encodeToString(bytes)
                    + "\n-----END " + label + "-----\n";
        }
    }
}
