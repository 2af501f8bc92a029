package dev.seedlog.real.plugin;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.JaasEntry;
import dev.seedlog.base.config.security.JaasFile;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;

/**
 * The JAAS configuration file for this process. As in Kafka, the JDK reads the file once, and only if a listener needs
 * it. System property references such as {@code ${name}} are expanded.
 */
public final class SystemJaasFile implements JaasFile {

    public static final String PROPERTY = "java.security.auth.login.config";

    private static final Pattern LINE = Pattern.compile("Line (\\d+)");

    private @Nullable Configuration sections;

    @Override
    public synchronized List<JaasEntry> section(String name) {
        String file = System.getProperty(PROPERTY, "");
        if (file.isEmpty()) {
            return List.of();
        }
        if (sections == null) {
            sections = read(file);
        }
        AppConfigurationEntry[] modules = sections.getAppConfigurationEntry(name);
        List<JaasEntry> entries = new ArrayList<>();
        for (AppConfigurationEntry module : modules == null ? new AppConfigurationEntry[0] : modules) {
            Map<String, String> options = new TreeMap<>();
            module.getOptions().forEach((option, value) -> options.put(option, String.valueOf(value)));
            entries.add(new JaasEntry(module.getLoginModuleName(), options));
        }
        return entries;
    }

    private static Configuration read(String file) {
        try {
            return Configuration.getInstance("JavaLoginConfig", null);
        } catch (NoSuchAlgorithmException e) {
            throw new ConfigException("-D" + PROPERTY + "=" + file + ": " + problemOf(e.getCause()));
        }
    }

    /** The JDK's message is not shown, because it may quote a password. */
    private static String problemOf(@Nullable Throwable failure) {
        String message = String.valueOf(failure);
        if (message.contains("No such file") || message.contains("Permission denied")
                || message.contains("Is a directory")) {
            return "there is no such file, or it cannot be read";
        }
        Matcher line = LINE.matcher(message);
        return "the file is malformed" + (line.find() ? " in line " + line.group(1) : "")
                + "; a section is KafkaServer { MODULE required NAME=\"VALUE\"; };";
    }
}
