package dev.seedlog.base.config;

import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One login module entry in {@code sasl.jaas.config} or a {@code JaasFile}: {@code MODULE required NAME="VALUE" ...;}.
 *
 * @param module the class name of the login module
 * @param options the options in order, which contain passwords
 */
public record JaasEntry(String module, Map<String, String> options) {

    static final String SCRAM_MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule";
    private static final String USER_PREFIX = "user_";

    /** Copies the options. */
    public JaasEntry {
        options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
    }

    /**
     * Parses a value.
     *
     * @throws IllegalArgumentException if it is malformed; the message has no part of the value, which may be a secret
     */
    public static JaasEntry parse(String text) {
        StreamTokenizer in = new StreamTokenizer(new StringReader(text));
        in.slashSlashComments(true);
        in.slashStarComments(true);
        // Numbers are text, so that a password such as 0123 keeps its zero.
        in.ordinaryChars('0', '9');
        in.wordChars('0', '9');
        in.ordinaryChar('-');
        in.ordinaryChar('.');
        for (char letter : new char[] {'-', '.', '_', '$'}) {
            in.wordChars(letter, letter);
        }
        try {
            return parse(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JaasEntry parse(StreamTokenizer in) throws IOException {
        String module = word(in, "it must begin with the name of a login module");
        String flag = word(in, "the login module must be followed by 'required'");
        if (!flag.equalsIgnoreCase("required") && !flag.equalsIgnoreCase("requisite")
                && !flag.equalsIgnoreCase("sufficient") && !flag.equalsIgnoreCase("optional")) {
            throw new IllegalArgumentException("the login module must be followed by 'required'");
        }
        Map<String, String> options = new LinkedHashMap<>();
        while (in.nextToken() != ';') {
            in.pushBack();
            String name = word(in, "it must end with ';'");
            // The name may be a part of a password that is not quoted.
            if (in.nextToken() != '=') {
                throw new IllegalArgumentException("an option has no '=' and value; quote all values");
            }
            options.put(name, word(in, "an option has no value; quote all values"));
        }
        if (in.nextToken() != StreamTokenizer.TT_EOF) {
            throw new IllegalArgumentException("there is more than one login module, or text after ';'");
        }
        return new JaasEntry(module, options);
    }

    private static String word(StreamTokenizer in, String problem) throws IOException {
        in.nextToken();
        if (in.sval == null) {
            throw new IllegalArgumentException(problem);
        }
        return in.sval;
    }

    /** The user name of this node as a client. */
    public @Nullable String username() {
        return options.get("username");
    }

    /** The password of this node as a client. */
    public @Nullable String password() {
        return options.get("password");
    }

    /** The passwords of clients by user name: {@code user_NAME="PASSWORD"}. */
    public Map<String, String> users() {
        Map<String, String> users = new LinkedHashMap<>();
        options.forEach((name, value) -> {
            if (name.startsWith(USER_PREFIX)) {
                users.put(name.substring(USER_PREFIX.length()), value);
            }
        });
        return users;
    }

    /** Hides the options, which contain passwords. */
    @Override
    public String toString() {
        return module;
    }
}
