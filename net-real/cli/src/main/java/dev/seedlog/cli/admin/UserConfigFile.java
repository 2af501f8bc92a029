package dev.seedlog.cli.admin;

import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.client.admin.UserCalls;
import dev.seedlog.real.disk.FileAccess;
import dev.seedlog.real.disk.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A Kafka client properties file for authenticating as a SCRAM user. */
final class UserConfigFile {

    private final Path path;

    private UserConfigFile(Path path) {
        this.path = path;
    }

    /**
     * Writes a new file that only its owner can read.
     *
     * @param shared the properties that all users of the listener have
     * @throws CommandFailure if the file exists or cannot be written
     */
    static UserConfigFile create(Path path, Map<String, String> shared, UserCalls.Credential credential,
            String password) {
        Map<String, String> properties = new TreeMap<>(shared);
        boolean hasTls = shared.getOrDefault("security.protocol", "").toUpperCase(Locale.ROOT).endsWith("SSL");
        properties.put("security.protocol", hasTls ? "SASL_SSL" : "SASL_PLAINTEXT");
        properties.put("sasl.mechanism", credential.hash().toString());
        properties.put("sasl.jaas.config", SaslMechanism.SCRAM_SHA_256.loginModule() + " required username="
                + quoted(credential.user()) + " password=" + quoted(password) + ";");
        try {
            FileAccess.OWNER.open(path, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)).close();
            if (Platform.IS_WINDOWS) {
                Platform.restrictToOwner(path);
            }
            Files.write(path, properties.entrySet().stream()
                    .map(property -> property.getKey() + "=" + escaped(property.getValue())).toList());
        } catch (IOException e) {
            throw CommandFailure.usage("cannot write " + path + ": " + CommandFailure.reason(e));
        }
        return new UserConfigFile(path);
    }

    /** Deletes the file, because its password was not set. */
    void delete() {
        try {
            Files.delete(path);
        } catch (IOException e) {
            throw CommandFailure.failed("the password was not set, and " + path + " cannot be deleted: "
                    + CommandFailure.reason(e));
        }
    }

    /** A string in a JAAS configuration. */
    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\r", "\\r") + '"';
    }

    /** A value in a properties file. It is ASCII, because Kafka's tools read such files as Latin-1. */
    private static String escaped(String value) {
        return value.replace("\\", "\\\\").chars().mapToObj(character -> character >= ' ' && character <= '~'
                ? Character.toString(character) : String.format(Locale.ROOT, "\\u%04x", character))
                .collect(Collectors.joining());
    }
}
