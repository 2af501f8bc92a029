package dev.seedlog.group;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** The states or types that ListGroups asks for, in any case. A long list does not make a test slow. */
public final class NameFilter {

    private final Set<String> names = new TreeSet<>();

    /** An empty list accepts all names. */
    public NameFilter(List<String> wanted) {
        wanted.forEach(name -> names.add(name.toLowerCase(Locale.ROOT)));
    }

    public boolean accepts(String name) {
        return names.isEmpty() || names.contains(name.toLowerCase(Locale.ROOT));
    }
}
