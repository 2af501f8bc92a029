package dev.seedlog.server.sasl;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import dev.seedlog.wire.sasl.SaslException;
import dev.seedlog.wire.sasl.ScramHash;
import dev.seedlog.wire.sasl.ScramMessage;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * SCRAM authentication (RFC 5802). The client sends its user name, receives the salt, and then proves that it knows the
 * password. With the {@code tokenauth=true} extension, the user name is a delegation token id and the password is the
 * token's HMAC (KIP-48). Unknown users also receive a salt and fail only at the last step, so a client cannot discover
 * which users exist.
 */
final class ScramExchange implements BuiltInExchange {

    private final ScramHash hash;
    private final ScramCredentials credentials;
    private final String serverNonce;
    private @Nullable String tokenId;
    private @Nullable String user;
    private ScramCredentials.@Nullable Credential credential;
    @LateInit
    private String header;
    @LateInit
    private String nonce;
    @LateInit
    private String firstMessages;

    /**
     * Starts an authentication exchange.
     *
     * @param serverNonce an unpredictable random text
     */
    ScramExchange(ScramHash hash, ScramCredentials credentials, String serverNonce) {
        this.hash = hash;
        this.credentials = credentials;
        this.serverNonce = serverNonce;
    }

    @Override
    public byte[] respondTo(byte[] message) throws SaslException {
        if (user != null) {
            throw new SaslException("a SCRAM exchange has only two messages");
        }
        String text = ScramMessage.text(message);
        return (credential == null ? first(text) : last(text)).getBytes(StandardCharsets.UTF_8);
    }

    private String first(String text) throws SaslException {
        int idEnd = text.indexOf(',', ScramMessage.HEADER.length() - 1);
        if (!text.startsWith("n,") || idEnd < 0) {
            throw new SaslException("a SCRAM exchange must begin with 'n,', because channel binding is not supported");
        }
        header = text.substring(0, idEnd + 1);
        String bare = text.substring(idEnd + 1);
        ScramMessage message = ScramMessage.parse(bare);
        String claimed = ScramMessage.unescape(message.value(0, 'n'));
        String id = header.substring("n,".length(), idEnd);
        if (!id.isEmpty() && !id.equals("a=" + message.value(0, 'n'))) {
            throw new SaslException("the client requested an authorization id that is not its user name");
        }
        tokenId = message.attributes().contains("tokenauth=true") ? claimed : null;
        nonce = message.nonce(1) + serverNonce;
        credential = tokenId == null ? credentials.ofUser(hash, claimed) : credentials.ofToken(hash, tokenId);
        String response = "r=" + nonce + ",s=" + ScramMessage.base64(credential.salt()) + ",i="
                + credential.iterations();
        firstMessages = bare + "," + response;
        return response;
    }

    private String last(String text) throws SaslException {
        ScramMessage message = ScramMessage.parse(text);
        byte[] proof = message.bytes(message.attributes().size() - 1, 'p');
        String repeated = ScramMessage.base64(header.getBytes(StandardCharsets.UTF_8));
        if (!message.value(0, 'c').equals(repeated) || !message.nonce(1).equals(nonce)) {
            throw new SaslException("the final SCRAM message does not match the first message");
        }
        String authMessage = firstMessages + "," + text.substring(0, text.lastIndexOf(",p="));
        boolean proven = hash.isProof(proof, requireNonNull(credential).storedKey(), authMessage);
        if (!proven || credential.user() == null) {
            throw new SaslException("Authentication failed: Invalid username or password");
        }
        user = credential.user();
        return "v=" + ScramMessage.base64(hash.serverSignature(credential.serverKey(), authMessage));
    }

    @Override
    public @Nullable String user() {
        return user;
    }

    @Override
    public @Nullable String delegationTokenId() {
        return tokenId;
    }

    @Override
    public long expiresAtMillis() {
        return requireNonNull(credential).expiresAtMillis();
    }

    @Override
    public @Nullable String claimedUser() {
        return credential == null ? null : credential.user();
    }
}
