package dev.seedlog.simjvm.hook;

import dev.seedlog.simjvm.hook.Hook.At;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/**
 * Hooks that provide a separate default locale and time zone to a simulated process with its own system properties.
 * Each instance holds the defaults for one incarnation of the process.
 */
public final class LocaleHooks {
    private static final String LOCALE = "Ljava/util/Locale;";
    private static final String CATEGORY = "Ljava/util/Locale$Category;";

    private final Map<Locale.Category, Locale> byCategory = new EnumMap<>(Locale.Category.class);
    private Locale locale = Locale.getDefault();
    private TimeZone zone = TimeZone.getDefault();

    /** Starts with the defaults of the JVM, unless a process is started with these properties or variables. */
    public LocaleHooks(Map<String, String> properties, Map<String, String> environment) {
        String language = properties.get("user.language");
        if (language != null) {
            locale = new Locale.Builder().setLanguage(language).setRegion(properties.get("user.country")).build();
        }
        String zoneId = properties.getOrDefault("user.timezone", environment.get("TZ"));
        if (zoneId != null) {
            zone = TimeZone.getTimeZone(zoneId);
        }
    }

    private static LocaleHooks own() {
        return ScheduledThread.require().process().locales();
    }

    @Hook(at = At.BODY, of = "java/util/Locale.getDefault()" + LOCALE, when = "hasOwn", in = PropertyHooks.class)
    public static Locale locale() {
        return own().locale;
    }

    @Hook(at = At.BODY, of = "java/util/Locale.getDefault(" + CATEGORY + ")" + LOCALE, when = "hasOwn",
            in = PropertyHooks.class)
    public static Locale localeOf(Locale.Category category) {
        return own().byCategory.getOrDefault(category, own().locale);
    }

    @Hook(at = At.BODY, of = "java/util/Locale.setDefault(" + LOCALE + ")V", when = "hasOwn", in = PropertyHooks.class)
    public static void setLocale(Locale locale) {
        own().locale = Objects.requireNonNull(locale);
        own().byCategory.clear();
    }

    @Hook(at = At.BODY, of = "java/util/Locale.setDefault(" + CATEGORY + LOCALE + ")V", when = "hasOwn",
            in = PropertyHooks.class)
    public static void setLocaleOf(Locale.Category category, Locale locale) {
        own().byCategory.put(category, Objects.requireNonNull(locale));
    }

    @Hook(at = At.BODY, of = "java/util/TimeZone.getDefaultRef", when = "hasOwn", in = PropertyHooks.class)
    public static TimeZone zone() {
        return own().zone;
    }

    /** Null makes the JDK read the property again. */
    @Hook(at = At.BODY, of = "java/util/TimeZone.setDefault", when = "hasOwn", in = PropertyHooks.class)
    public static void setZone(@Nullable TimeZone zone) {
        own().zone = zone != null ? (TimeZone) zone.clone()
                : TimeZone.getTimeZone(System.getProperty("user.timezone", own().zone.getID()));
    }
}
