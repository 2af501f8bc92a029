package dev.seedlog.cli.main;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/**
 * Loads the JDK's key store and TLS classes during the {@link TrainingRun}. Generating a certificate would take longer
 * than the rest of the run, so the handshake stops where the server needs its certificate.
 */
final class TlsTraining {

    private static final char[] PASSWORD = "training".toCharArray();
    private static final int KEY_BYTES = 16;
    private static final int BUFFER_BYTES = 32 * 1024;

    private TlsTraining() {
    }

    static void run() {
        try {
            useKeyStore();
            beginHandshake();
        } catch (GeneralSecurityException | IOException e) {
            // Classes that are missing from the archive are loaded when a node needs them.
        }
    }

    private static void useKeyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("key", new SecretKeySpec(new byte[KEY_BYTES], "AES"), PASSWORD, null);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.store(bytes, PASSWORD);
        store.load(new ByteArrayInputStream(bytes.toByteArray()), PASSWORD);
        store.getKey("key", PASSWORD);
    }

    private static void beginHandshake() throws GeneralSecurityException, IOException {
        SSLEngine client = SSLContext.getDefault().createSSLEngine();
        SSLEngine server = SSLContext.getDefault().createSSLEngine();
        client.setUseClientMode(true);
        server.setUseClientMode(false);
        ByteBuffer hello = ByteBuffer.allocate(BUFFER_BYTES);
        client.wrap(ByteBuffer.allocate(0), hello);
        server.unwrap(hello.flip(), ByteBuffer.allocate(BUFFER_BYTES));
        for (Runnable task = server.getDelegatedTask(); task != null; task = server.getDelegatedTask()) {
            task.run();
        }
    }
}
