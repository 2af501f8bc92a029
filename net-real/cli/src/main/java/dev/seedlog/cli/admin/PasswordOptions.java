package dev.seedlog.cli.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Pending;
import dev.seedlog.cli.client.Terminal;
import dev.seedlog.client.admin.UserCalls;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Command line options that specify the source of a new SCRAM password, and where the password is written. */
final class PasswordOptions {

    /** The paragraph about the default source in the help of a command. */
    static final String HELP = "If no password option is given, the command prompts for the password on a terminal, or"
            + " otherwise reads the first line of standard input.";

    private static final int RANDOM_BYTES = 24;
    private static final int MAX_PASSWORD_BYTES = 4_096;

    @Option(names = "--password-file", paramLabel = "FILE", description = "Reads the password from the first line.")
    private @Nullable Path file;

    @Option(names = "--password", paramLabel = "TEXT",
            description = "The password. Other users of this host can see the arguments of a process.")
    private @Nullable String text;

    @Option(names = "--random-password", description = "Generates the password; needs --write-config.")
    private boolean isRandom;

    @Option(names = "--write-config", paramLabel = "FILE", description = "Writes a new file with the client properties"
            + " of this user, for --command-config and for Kafka's clients. Only its owner can read it.")
    private @Nullable Path config;

    /**
     * Checks the options.
     *
     * @throws CommandFailure if they contradict each other
     */
    void validate() {
        if (Stream.of(file != null, text != null, isRandom).filter(isSet -> isSet).count() > 1) {
            throw CommandFailure.usage("use only one of --password-file, --password and --random-password");
        }
        if (isRandom && config == null) {
            throw CommandFailure.usage("--random-password needs --write-config, or the password would be lost");
        }
    }

    /** Obtains the password and sets it in credentials of one user. */
    void set(ClientSession session, Terminal terminal, List<UserCalls.Credential> credentials) {
        UserCalls.Credential first = credentials.get(0);
        String password = obtain(session, terminal, first.user());
        if (password.isEmpty()) {
            throw CommandFailure.usage("the password is empty");
        }
        // The file comes first: if it cannot be written, a random password must not be set.
        UserConfigFile written = config == null ? null
                : UserConfigFile.create(config, session.sharedProperties(), first, password);
        // Apache Kafka rejects a request with two credentials of one user.
        for (UserCalls.Credential credential : credentials) {
            Pending<Void> change = session.startChange(
                    "set the " + credential.hash() + " password of user '" + credential.user() + "'",
                    UserCalls.upsert(credential, password, randomBytes()));
            if (written != null && credential.equals(first) && change.hadNoEffect()) {
                written.delete();
            }
            change.check();
        }
    }

    private String obtain(ClientSession session, Terminal terminal, String user) {
        if (isRandom) {
            return Base64.getUrlEncoder().encodeToString(randomBytes());
        }
        if (text != null) {
            return text;
        }
        // A read cannot be interrupted, so another thread waits for the input while this one waits for Ctrl-C.
        CompletableFuture<String> input = CompletableFuture.supplyAsync(() -> read(terminal, user));
        input.whenComplete((password, failure) -> session.signal());
        // On a terminal, the prompt says what the command waits for.
        session.awaitUntil(input::isDone, () -> terminal.isInteractive() ? null : "for the password");
        if (session.isInterrupted()) {
            throw new CommandFailure(CommandFailure.Kind.INTERRUPTED, "interrupted; nothing was changed");
        }
        try {
            return input.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof CommandFailure failure ? failure : e;
        }
    }

    private String read(Terminal terminal, String user) {
        try {
            if (file != null) {
                try (InputStream in = Files.newInputStream(file)) {
                    return firstLine(in);
                }
            }
            String typed = terminal.askSecret("New password for " + user + ": ");
            if (typed != null && !typed.isEmpty() && !typed.equals(terminal.askSecret("Repeat the password: "))) {
                throw CommandFailure.usage("the two passwords differ");
            }
            return typed != null ? typed : firstLine(terminal.in());
        } catch (CharacterCodingException e) {
            throw CommandFailure.usage("the password is not valid UTF-8");
        } catch (IOException e) {
            throw CommandFailure.usage("cannot read the password from " + (file == null ? "standard input" : file)
                    + ": " + CommandFailure.reason(e));
        }
    }

    private static String firstLine(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            if (line.size() == MAX_PASSWORD_BYTES) {
                throw CommandFailure.usage("the password has more than " + MAX_PASSWORD_BYTES + " bytes");
            }
            line.write(next);
        }
        return UTF_8.newDecoder().decode(ByteBuffer.wrap(line.toByteArray())).toString().replaceFirst("\r$", "");
    }

    private static byte[] randomBytes() {
        byte[] bytes = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }
}
