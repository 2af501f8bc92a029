package dev.seedlog.real.tls;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.security.TlsStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A snapshot of the contents of a key store or trust store. */
final class StoreFile {

    private static final byte[] NOTHING = {};
    /** Protects a key that never leaves the memory. */
    private static final char[] IN_MEMORY = "in memory".toCharArray();

    private final TlsStore config;
    private final boolean ofKeys;
    private final byte[] content;

    private StoreFile(TlsStore config, boolean ofKeys, byte[] content) {
        this.config = config;
        this.ofKeys = ofKeys;
        this.content = content;
    }

    /**
     * Reads the key store or trust store, if it is configured as a file.
     *
     * @param ofKeys true for a key store, false for a trust store
     */
    static StoreFile read(TlsStore config, boolean ofKeys) throws IOException {
        if (config.location() == null) {
            return new StoreFile(config, ofKeys, NOTHING);
        }
        try {
            return new StoreFile(config, ofKeys, Files.readAllBytes(Path.of(config.location())));
        } catch (NoSuchFileException e) {
            throw new IOException("there is no such file", e);
        }
    }

    boolean hasContentOf(StoreFile other) {
        return Arrays.equals(content, other.content);
    }

    /** The password for the private key in {@link #load()}. */
    char @Nullable [] keyPassword() {
        if (config.isPem()) {
            return IN_MEMORY;
        }
        return config.keyPassword() != null ? config.keyPassword().toCharArray() : password();
    }

    private char @Nullable [] password() {
        return config.password() == null ? null : config.password().toCharArray();
    }

    /** The parsed store; null if none is configured. */
    @Nullable KeyStore load() throws GeneralSecurityException, IOException {
        if (!config.isPresent()) {
            return null;
        }
        if (config.isPem()) {
            return ofPem();
        }
        KeyStore store = KeyStore.getInstance(config.type());
        try {
            store.load(new ByteArrayInputStream(content), password());
        } catch (IOException e) {
            throw new IOException(explain(e), e);
        }
        return store;
    }

    private String explain(IOException failure) {
        String prefix = ofKeys ? "ssl.keystore." : "ssl.truststore.";
        if (failure.getCause() instanceof UnrecoverableKeyException) {
            return prefix + "password is wrong, or the file is corrupt";
        }
        return new String(content, StandardCharsets.UTF_8).contains("-----BEGIN ")
                ? "the file is PEM; set " + prefix + "type=PEM"
                : "the file is corrupt, or its format does not match " + prefix + "type";
    }

    private KeyStore ofPem() throws GeneralSecurityException, IOException {
        String text = new String(content, StandardCharsets.UTF_8);
        boolean inline = config.location() == null;
        List<Certificate> certificates = Pem.certificates(requireNonNull(inline ? config.certificates() : text));
        if (certificates.isEmpty()) {
            throw new GeneralSecurityException("there is no certificate");
        }
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        if (ofKeys) {
            char[] password = config.keyPassword() == null ? null : config.keyPassword().toCharArray();
            store.setKeyEntry("key", Pem.privateKey(requireNonNull(inline ? config.privateKey() : text), password),
                    IN_MEMORY,
                    certificates.toArray(Certificate[]::new));
        } else {
            for (int i = 0; i < certificates.size(); i++) {
                store.setCertificateEntry("certificate-" + i, certificates.get(i));
            }
        }
        return store;
    }

    @Override
    public String toString() {
        return (ofKeys ? "key store " : "trust store ") + config;
    }
}
