package dev.seedlog.registry;

import dev.seedlog.registry.RegistryException.Code;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The subjects and their versions. A soft deletion hides a version, and a permanent deletion, which must follow a soft
 * deletion, removes it. Not thread-safe.
 */
final class Subjects {

    static final int LATEST = -1;
    static final int MAX_VERSIONS = 20_000;

    /** A version of a subject. */
    record Version(String subject, int number, int id, Schema schema, boolean isDeleted) {

        private Key key() {
            return new Key(subject, number);
        }
    }

    private record Key(String subject, int number) {
    }

    private final NavigableMap<Key, Version> versions =
            new TreeMap<>(Comparator.comparing(Key::subject).thenComparingInt(Key::number));
    private final Map<Key, Version> preloaded = new HashMap<>();
    /** The versions that were referenced before a reset. A client needs them to resolve the referencing id. */
    private final Map<Key, Version> formerlyReferenced = new HashMap<>();

    /** Removes all versions that were not preloaded, and restores the preloaded versions. */
    void reset() {
        versions.values().stream().flatMap(version -> version.schema.references.stream())
                .map(each -> new Version(each.subject(), each.version(), each.id(), each.target(), true))
                .forEach(version -> formerlyReferenced.put(version.key(), version));
        versions.clear();
        versions.putAll(preloaded);
    }

    /** The versions of all subjects, ordered by subject and number. */
    List<Version> all(boolean withDeleted) {
        return versions.values().stream().filter(version -> withDeleted || !version.isDeleted).toList();
    }

    /** A subject's versions in ascending order; empty if there is no such subject. */
    List<Version> of(String subject, boolean withDeleted) {
        return versions.subMap(new Key(subject, 0), true, new Key(subject, Integer.MAX_VALUE), true).values().stream()
                .filter(version -> withDeleted || !version.isDeleted).toList();
    }

    /** Like {@link #of}, for a subject that must exist. */
    List<Version> require(String subject, boolean withDeleted) {
        List<Version> found = of(subject, withDeleted);
        if (found.isEmpty()) {
            throw new RegistryException(Code.SUBJECT_NOT_FOUND, "Subject '" + subject + "' not found.");
        }
        return found;
    }

    /** Returns the version with a number, or the {@link #LATEST} version. */
    Version require(String subject, int number, boolean withDeleted) {
        Key key = new Key(subject, number);
        if (withDeleted && !versions.containsKey(key) && formerlyReferenced.containsKey(key)) {
            return formerlyReferenced.get(key);
        }
        return require(subject, withDeleted).stream().filter(version -> number == LATEST || version.number == number)
                .reduce((earlier, later) -> later).orElseThrow(() -> new RegistryException(Code.VERSION_NOT_FOUND,
                        "Version " + number + " not found in subject '" + subject + "'."));
    }

    /** The subject's latest version with this schema. */
    Optional<Version> find(String subject, Schema schema, boolean withDeleted) {
        return of(subject, withDeleted).stream().filter(version -> version.schema.identity.equals(schema.identity))
                .reduce((earlier, later) -> later);
    }

    /** The number that the subject's next version gets. */
    int nextNumber(String subject) {
        return of(subject, true).stream().mapToInt(Version::number).max().orElse(0) + 1;
    }

    void add(Version version) {
        if (versions.size() >= MAX_VERSIONS) {
            throw new RegistryException(Code.NOT_PERMITTED, "The registry is full: it has " + MAX_VERSIONS
                    + " versions. Delete subjects permanently, or reset it");
        }
        versions.put(version.key(), version);
    }

    /** Adds a version that survives resets. */
    void preload(Version version) {
        Version known = versions.getOrDefault(version.key(), preloaded.get(version.key()));
        if (known != null && !known.schema.identity.equals(version.schema.identity)) {
            throw new RegistryException(Code.NOT_PERMITTED,
                    "Version " + version.number + " of '" + version.subject + "' already has a different schema");
        } else if (known == null && preloaded.size() >= MAX_VERSIONS) {
            throw new RegistryException(Code.NOT_PERMITTED, "The registry has too many preloaded versions");
        }
        add(version);
        preloaded.put(version.key(), version);
    }

    /** The ids of the schemas in use that reference a version. */
    List<Integer> referencing(Version target) {
        return all(false).stream().filter(version -> version.schema.references.stream()
                .anyMatch(each -> each.subject().equals(target.subject) && each.version() == target.number))
                .map(Version::id).distinct().toList();
    }

    /** Deletes a subject, and returns the numbers of its versions. */
    List<Integer> delete(String subject, boolean isPermanent) {
        List<Version> all = require(subject, true);
        List<Version> live = of(subject, false);
        if (isPermanent && !live.isEmpty()) {
            throw new RegistryException(Code.SUBJECT_NOT_SOFT_DELETED,
                    "Subject '" + subject + "' was not deleted first before being permanently deleted");
        } else if (!isPermanent && live.isEmpty()) {
            throw new RegistryException(Code.SUBJECT_SOFT_DELETED,
                    "Subject '" + subject + "' was soft deleted. Set permanent=true to delete permanently");
        }
        return delete(isPermanent ? all : live, isPermanent);
    }

    /** Deletes a version, and returns its number. */
    int delete(String subject, int number, boolean isPermanent) {
        require(subject, true);
        Version version = require(subject, number, isPermanent || number != LATEST);
        String name = "Subject '" + subject + "' version " + version.number;
        if (isPermanent && !version.isDeleted) {
            throw new RegistryException(Code.VERSION_NOT_SOFT_DELETED,
                    name + " was not deleted first before being permanently deleted");
        } else if (!isPermanent && version.isDeleted) {
            throw new RegistryException(Code.VERSION_SOFT_DELETED,
                    name + " was soft deleted. Set permanent=true to delete permanently");
        }
        return delete(List.of(version), isPermanent).get(0);
    }

    private List<Integer> delete(List<Version> deleted, boolean isPermanent) {
        for (Version version : deleted) {
            if (!referencing(version).isEmpty()) {
                throw new RegistryException(Code.REFERENCE_EXISTS, "The schemas " + referencing(version)
                        + " reference version " + version.number + " of '" + version.subject + "'");
            }
        }
        List<Integer> numbers = new ArrayList<>();
        for (Version version : deleted) {
            numbers.add(version.number);
            versions.compute(version.key(), (key, old) -> isPermanent ? null
                    : new Version(version.subject, version.number, version.id, version.schema, true));
        }
        return numbers;
    }
}
