package dev.seedlog.base.config.security;

import com.google.re2j.PatternSyntaxException;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps a Kerberos principal to a user name, using {@code sasl.kerberos.principal.to.local.rules}. The rules have the
 * syntax of MIT Kerberos's {@code auth_to_local}, and the first rule that applies determines the result.
 *
 * <p>{@code DEFAULT} applies to principals in the default realm and returns their first component. The rule
 * {@code RULE:[2:$1@$0](.*@CORP)s/@CORP//L} applies to principals with two components. It formats
 * {@code Alice/host@CORP} as {@code Alice@CORP}, requires that text to match the pattern in parentheses, removes the
 * realm, and converts the result to {@code alice}. Everything after the square brackets is optional.
 */
public final class KerberosNameRules {

    private static final Pattern RULE = Pattern.compile("RULE:\\[(?<count>\\d{1,2}):(?<format>[^]]*)]"
            + "(?:\\((?<filter>[^)]*)\\))?(?:s/(?<from>[^/]*)/(?<to>[^/]*)/(?<all>g)?)?/?(?<letters>[LU]?)");
    private static final Pattern PRINCIPAL = Pattern.compile("([^/@\\\\]+)(?:/([^/@\\\\]+))?@([^/@]+)");
    private static final Pattern REFERENCE = Pattern.compile("\\$(\\d*)");
    /** Bounds the time and stack space of the configured patterns, which run on a shard. */
    private static final int MAX_PRINCIPAL_LENGTH = 512;

    private final List<Rule> rules = new ArrayList<>();

    /** Returns the user name, or null if the rule does not apply. The first of the parts is the principal's realm. */
    @FunctionalInterface
    private interface Rule {
        @Nullable String apply(List<String> parts, String defaultRealm);
    }

    /**
     * Parses the rules.
     *
     * @throws dev.seedlog.base.config.ConfigException if a rule is malformed
     */
    public KerberosNameRules(Config config) {
        ConfigKey key = PluginConfigKeys.KERBEROS_PRINCIPAL_TO_LOCAL_RULES;
        for (String text : config.getList(key)) {
            try {
                rules.add(parse(text));
            } catch (PatternSyntaxException e) {
                throw config.invalid(key, "rule '" + text + "' has an invalid pattern: " + e.getDescription());
            } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                throw config.invalid(key, "rule '" + text + "' is invalid: " + e.getMessage());
            }
        }
    }

    /** The user name; null if no rule applies, or the result is empty or still contains a host or a realm. */
    public @Nullable String userName(String principal, String defaultRealm) {
        Matcher name = PRINCIPAL.matcher(principal);
        if (principal.length() > MAX_PRINCIPAL_LENGTH || !name.matches()) {
            return null;
        }
        List<String> parts = Stream.of(name.group(3), name.group(1), name.group(2)).filter(Objects::nonNull).toList();
        for (Rule rule : rules) {
            String user = rule.apply(parts, defaultRealm);
            if (user != null) {
                return user.isEmpty() || user.contains("/") || user.contains("@") ? null : user;
            }
        }
        return null;
    }

    private static Rule parse(String text) {
        if (text.equals("DEFAULT")) {
            return (parts, defaultRealm) -> parts.get(0).equals(defaultRealm) ? parts.get(1) : null;
        }
        Matcher rule = RULE.matcher(text);
        if (!rule.matches()) {
            throw new IllegalArgumentException("expected DEFAULT or RULE:[N:FORMAT](PATTERN)s/FROM/TO/");
        }
        int partCount = Integer.parseInt(rule.group("count")) + 1;
        String format = rule.group("format");
        format(format, Collections.nCopies(partCount, ""));
        Pattern filter = Pattern.compile(Objects.requireNonNullElse(rule.group("filter"), ".*"));
        UnaryOperator<String> substitution = substitution(rule);
        UnaryOperator<String> letterCase = switch (rule.group("letters")) {
            case "L" -> user -> user.toLowerCase(Locale.ROOT);
            case "U" -> user -> user.toUpperCase(Locale.ROOT);
            default -> UnaryOperator.identity();
        };
        return (parts, defaultRealm) -> {
            String formatted = parts.size() == partCount ? format(format, parts) : null;
            return formatted == null || !filter.matcher(formatted).matches() ? null
                    : letterCase.apply(substitution.apply(formatted));
        };
    }

    private static String format(String format, List<String> parts) {
        return REFERENCE.matcher(format).replaceAll(reference -> {
            if (reference.group(1).length() != 1 || Integer.parseInt(reference.group(1)) >= parts.size()) {
                throw new IllegalArgumentException("the format may only use $0 to $" + (parts.size() - 1));
            }
            return Matcher.quoteReplacement(parts.get(Integer.parseInt(reference.group(1))));
        });
    }

    private static UnaryOperator<String> substitution(Matcher rule) {
        if (rule.group("from") == null) {
            return UnaryOperator.identity();
        }
        Pattern from = Pattern.compile(rule.group("from"));
        String to = rule.group("to");
        // Force a match, so that an invalid group reference fails now instead of during authentication.
        Matcher trial = Pattern.compile("|" + from.pattern()).matcher("");
        if (trial.find()) {
            trial.appendReplacement(new StringBuilder(), to);
        }
        return rule.group("all") == null ? text -> from.matcher(text).replaceFirst(to)
                : text -> from.matcher(text).replaceAll(to);
    }
}
