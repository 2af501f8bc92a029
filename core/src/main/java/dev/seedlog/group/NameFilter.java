package dev.seedlog.group;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * A case-insensitive state or type filter from a ListGroups request. The names are stored as a set, so matching stays
 * fast even if the request contains a long list.
 */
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
