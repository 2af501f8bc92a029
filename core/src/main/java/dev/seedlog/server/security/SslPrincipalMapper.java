package dev.seedlog.server.security;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.ConfigException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Maps a certificate's distinguished name to a principal name, using {@code ssl.principal.mapping.rules} (KIP-371). The
 * first rule that matches the entire name applies. A rule is either {@code DEFAULT}, which keeps the name, or
 * {@code RULE:PATTERN/REPLACEMENT/}, optionally followed by {@code L} or {@code U} to convert the result to lower or
 * upper case.
 */
public final class SslPrincipalMapper {

    private static final Pattern RULE = Pattern.compile(
            "\\s*(?:DEFAULT|RULE:((?:\\\\.|[^\\\\/])*)/((?:\\\\.|[^\\\\/])*)/([LU]?))\\s*(?:,|$)");
    private static final Pattern GROUP_REFERENCE = Pattern.compile("\\$(\\d)");

    private final List<Rule> rules;

    private SslPrincipalMapper(List<Rule> rules) {
        this.rules = rules;
    }

    /**
     * Parses the rules, which are separated by commas.
     *
     * @throws ConfigException if they are malformed
     */
    public static SslPrincipalMapper parse(String text) {
        List<Rule> rules = new ArrayList<>();
        Matcher next = RULE.matcher(text.strip());
        int end = 0;
        while (end < text.strip().length()) {
            if (!next.find(end) || next.start() != end) {
                throw new ConfigException("Invalid value '" + text + "' for configuration ssl.principal.mapping.rules:"
                        + " '" + text.strip().substring(end) + "' does not begin with DEFAULT or"
                        + " RULE:PATTERN/REPLACEMENT/[LU]");
            }
            rules.add(next.group(1) == null ? new Rule(null, null, "")
                    : new Rule(pattern(next.group(1)), next.group(2), next.group(3)));
            end = next.end();
        }
        return new SslPrincipalMapper(List.copyOf(rules));
    }

    private static Pattern pattern(String text) {
        try {
            return Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            throw new ConfigException("Invalid value for configuration ssl.principal.mapping.rules: '" + text
                    + "' is not a valid regular expression: " + e.getDescription());
        }
    }

    /** The name of the principal; null if no rule matches, so that the client must be rejected. */
    public @Nullable String map(String distinguishedName) {
        for (Rule rule : rules) {
            String name = rule.apply(distinguishedName);
            if (name != null) {
                return name;
            }
        }
        return null;
    }

    /** One mapping rule. A rule without a pattern is DEFAULT, which leaves every name unchanged. */
    private record Rule(@Nullable Pattern pattern, @Nullable String replacement, String letterCase) {

        @Nullable String apply(String name) {
            if (pattern == null) {
                return name;
            }
            Matcher matcher = pattern.matcher(name);
            if (!matcher.matches()) {
                return null;
            }
            String mapped = matcher.replaceAll(withExistingGroups(matcher.groupCount()));
            return switch (letterCase) {
                case "L" -> mapped.toLowerCase(Locale.ENGLISH);
                case "U" -> mapped.toUpperCase(Locale.ENGLISH);
                default -> mapped;
            };
        }

        /** References to groups that the pattern does not have are plain text. */
        private String withExistingGroups(int groups) {
            StringBuilder escaped = new StringBuilder();
            Matcher reference = GROUP_REFERENCE.matcher(replacement);
            int copied = 0;
            while (reference.find()) {
                escaped.append(replacement, copied, reference.start());
                boolean exists = Integer.parseInt(reference.group(1)) <= groups;
                escaped.append(exists ? "" : "\\").append(reference.group());
                copied = reference.end();
            }
            return escaped.append(replacement, copied, requireNonNull(replacement).length()).toString();
        }
    }
}
