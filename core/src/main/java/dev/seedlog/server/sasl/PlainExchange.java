package dev.seedlog.server.sasl;

import dev.seedlog.wire.sasl.SaslException;
import dev.seedlog.wire.sasl.ScramMessage;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** SASL/PLAIN authentication, in which the client sends its user name and password in one message (RFC 4616). */
final class PlainExchange implements BuiltInExchange {

    private static final int FIELDS = 3;

    private final Map<String, String> users;
    private @Nullable String user;
    private @Nullable String claimedUser;

    /**
     * Starts an authentication exchange.
     *
     * @param users the passwords by user name
     */
    PlainExchange(Map<String, String> users) {
        this.users = users;
    }

    @Override
    public byte[] respondTo(byte[] message) throws SaslException {
        String[] fields = ScramMessage.text(message).split("\u0000", -1);
        if (fields.length != FIELDS) {
            throw new SaslException("a PLAIN message must have 3 fields, not " + fields.length);
        }
        String name = fields[1];
        if (name.isEmpty() || fields[2].isEmpty()) {
            throw new SaslException("a PLAIN message needs a user name and a password");
        }
        if (!fields[0].isEmpty() && !fields[0].equals(name)) {
            throw new SaslException("the client requested an authorization id that is not its user name");
        }
        String password = users.get(name);
        claimedUser = password == null ? null : name;
        // Unknown users take the same time.
        boolean equal = MessageDigest.isEqual(bytes(password == null ? name : password), bytes(fields[2]));
        if (password == null || !equal) {
            throw new SaslException("Authentication failed: Invalid username or password");
        }
        user = name;
        return new byte[0];
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public @Nullable String user() {
        return user;
    }

    @Override
    public @Nullable String claimedUser() {
        return claimedUser;
    }
}
