package dev.seedlog.metadata.security;

import dev.seedlog.wire.metadata.ClientQuotaRecord.EntityData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The entity that a quota applies to: a user, a client id, an IP address, or a combination.
 *
 * @param parts the entity's components, sorted by type; a null name means the default entity for that type
 */
public record QuotaEntity(List<EntityData> parts) implements Comparable<QuotaEntity> {

    /** The type of users. */
    public static final String USER = "user";
    /** The type of client ids. */
    public static final String CLIENT_ID = "client-id";
    /** The type of IP addresses. */
    public static final String IP = "ip";

    private static final Comparator<EntityData> ORDER = Comparator.comparing(EntityData::entityType)
            .thenComparing(EntityData::entityName, Comparator.nullsFirst(Comparator.naturalOrder()));

    /** Sorts the parts, so that their order does not matter. */
    public QuotaEntity {
        List<EntityData> sorted = new ArrayList<>(parts);
        sorted.sort(ORDER);
        parts = List.copyOf(sorted);
    }

    /** An entity with one part; a null name is the default of the type. */
    public static QuotaEntity of(String type, @Nullable String name) {
        return new QuotaEntity(List.of(part(type, name)));
    }

    /** A user's client; null names are defaults. */
    public static QuotaEntity ofUserAndClientId(@Nullable String user, @Nullable String clientId) {
        return new QuotaEntity(List.of(part(USER, user), part(CLIENT_ID, clientId)));
    }

    private static EntityData part(String type, @Nullable String name) {
        return EntityData.builder().entityType(type).entityName(name).build();
    }

    @Override
    public String toString() {
        List<String> texts = new ArrayList<>();
        for (EntityData part : parts) {
            texts.add(part.entityType() + " " + (part.entityName() == null ? "<default>" : part.entityName()));
        }
        return String.join(", ", texts);
    }

    @Override
    public int compareTo(QuotaEntity that) {
        for (int i = 0; i < parts.size() && i < that.parts.size(); i++) {
            int order = ORDER.compare(parts.get(i), that.parts.get(i));
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(parts.size(), that.parts.size());
    }
}
