package dev.seedlog.cli;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.node.NodeConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;

/** Configures a node as in the image, below a temporary root. */
abstract class ImageFixture {

    @TempDir
    Path root;

    private final Map<String, String> environment = new TreeMap<>();
    final StringWriter warnings = new StringWriter();

    NodeConfig configure(String... variables) {
        environment.put("SEEDLOG_IMAGE_ROOT", root.toString());
        for (String variable : variables) {
            String[] nameAndValue = variable.split("=", 2);
            environment.put(nameAndValue[0], nameAndValue[1]);
        }
        return new NodeOptions().configure(environment, new PrintWriter(warnings));
    }

    void assertRejected(String text, String... variables) {
        String error = assertThrows(ConfigException.class, () -> configure(variables)).getMessage();
        assertTrue(error.contains(text), error);
    }

    void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }

    static String value(Config config, String key) {
        return config.entry(key).orElseThrow().value();
    }
}
