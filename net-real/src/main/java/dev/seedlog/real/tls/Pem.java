package dev.seedlog.real.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.jspecify.annotations.Nullable;

/** Reads certificates and private keys from PEM-encoded text (RFC 7468). Text around the blocks is ignored. */
final class Pem {

    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \\1-----");
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String KEY = "PRIVATE KEY";
    private static final String ENCRYPTED_KEY = "ENCRYPTED PRIVATE KEY";
    private static final List<String> KEY_ALGORITHMS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS", "DSA");

    private Pem() {
    }

    /** The certificates in their order; empty if there are none. */
    static List<Certificate> certificates(String text) throws GeneralSecurityException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<Certificate> found = new ArrayList<>();
        for (Matcher block = BLOCK.matcher(text); block.find();) {
            if (block.group(1).endsWith(CERTIFICATE)) {
                found.add(factory.generateCertificate(new ByteArrayInputStream(bytes(block))));
            }
        }
        return found;
    }

    /**
     * The private key.
     *
     * @param password the password of an encrypted key
     * @throws GeneralSecurityException if there is none, or it cannot be read with this password
     */
    static PrivateKey privateKey(String text, char @Nullable [] password) throws GeneralSecurityException, IOException {
        for (Matcher block = BLOCK.matcher(text); block.find();) {
            String label = block.group(1);
            if (label.equals(KEY)) {
                return keyOf(new PKCS8EncodedKeySpec(bytes(block)));
            }
            if (label.equals(ENCRYPTED_KEY)) {
                if (password == null) {
                    throw new GeneralSecurityException("the private key is encrypted, but ssl.key.password is not set");
                }
                return keyOf(decrypt(new EncryptedPrivateKeyInfo(bytes(block)), password));
            }
            if (label.endsWith(KEY)) {
                throw new GeneralSecurityException("the private key has the format '" + label
                        + "'; convert it with 'openssl pkcs8 -topk8'");
            }
        }
        throw new GeneralSecurityException("there is no private key");
    }

    private static PKCS8EncodedKeySpec decrypt(EncryptedPrivateKeyInfo key, char[] password)
            throws GeneralSecurityException {
        // The JDK names the scheme PBES2, but only has ciphers for its combinations, which the parameters name.
        AlgorithmParameters parameters = key.getAlgParameters();
        String name = parameters != null && parameters.toString() != null && parameters.toString().startsWith("PBE")
                ? parameters.toString() : key.getAlgName();
        Cipher cipher = Cipher.getInstance(name);
        cipher.init(Cipher.DECRYPT_MODE, SecretKeyFactory.getInstance(name).generateSecret(new PBEKeySpec(password)),
                parameters);
        return key.getKeySpec(cipher);
    }

    private static PrivateKey keyOf(PKCS8EncodedKeySpec encoded) throws GeneralSecurityException {
        for (String algorithm : KEY_ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(encoded);
            } catch (InvalidKeySpecException e) {
                // It is a key of another algorithm.
            }
        }
        throw new GeneralSecurityException("the private key is none of " + KEY_ALGORITHMS);
    }

    private static byte[] bytes(Matcher block) {
        return Base64.getMimeDecoder().decode(block.group(2));
    }
}
