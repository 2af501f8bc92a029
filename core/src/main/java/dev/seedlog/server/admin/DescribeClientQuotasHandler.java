package dev.seedlog.server.admin;

import static java.util.Objects.requireNonNull;

import dev.seedlog.machine.RejectedException;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.security.QuotaEntity;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.DescribeClientQuotasRequest;
import dev.seedlog.wire.message.DescribeClientQuotasRequest.ComponentData;
import dev.seedlog.wire.message.DescribeClientQuotasResponse;
import dev.seedlog.wire.metadata.ClientQuotaRecord.EntityData;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.pcollections.TreePMap;

/**
 * Handles DescribeClientQuotas, versions 0 and 1 (KIP-546). A quota entity is returned if it matches the entity type
 * and name of every filter component. With {@code strict}, the entity must not have any additional entity types.
 */
final class DescribeClientQuotasHandler {

    private static final byte EXACT = 0;
    private static final byte DEFAULT = 1;
    private static final byte ANY = 2;

    private final MetadataView metadata;

    DescribeClientQuotasHandler(MetadataView metadata) {
        this.metadata = metadata;
    }

    void handle(RequestContext context, DescribeClientQuotasRequest request) {
        try {
            Map<String, ComponentData> filter = validated(request);
            List<DescribeClientQuotasResponse.EntryData> entries = new ArrayList<>();
            metadata.image().security().quotas().forEach((entity, values) -> {
                if (matches(entity, filter, request.strict())) {
                    entries.add(describe(entity, values));
                }
            });
            context.respond(DescribeClientQuotasResponse.builder().entries(entries).build());
        } catch (RejectedException e) {
            context.respond(failed(e.rejection()));
        }
    }

    private static Map<String, ComponentData> validated(DescribeClientQuotasRequest request) {
        Map<String, ComponentData> filter = new TreeMap<>();
        for (ComponentData component : request.components()) {
            requireValid(component);
            if (filter.put(component.entityType(), component) != null) {
                throw new RejectedException(ErrorCode.INVALID_REQUEST,
                        "Entity type " + component.entityType() + " appears more than once in the filter.");
            }
        }
        if (filter.containsKey(QuotaEntity.IP) && filter.size() > 1) {
            throw new RejectedException(ErrorCode.INVALID_REQUEST,
                    "An IP address filter cannot be combined with a user or client id filter.");
        }
        return filter;
    }

    private static void requireValid(ComponentData component) {
        switch (component.entityType()) {
            case QuotaEntity.USER, QuotaEntity.CLIENT_ID, QuotaEntity.IP -> {
            }
            case "" -> throw new RejectedException(ErrorCode.INVALID_REQUEST, "Invalid empty entity type.");
            default -> throw new RejectedException(ErrorCode.UNSUPPORTED_VERSION,
                    "Unsupported entity type " + component.entityType() + ".");
        }
        if (component.matchType() < EXACT || component.matchType() > ANY) {
            throw new RejectedException(ErrorCode.INVALID_REQUEST, "Unknown match type " + component.matchType() + ".");
        }
        if ((component.matchType() == EXACT) != (component.match() != null)) {
            throw new RejectedException(ErrorCode.INVALID_REQUEST,
                    "A name is required for an exact match, and is not allowed for other match types.");
        }
    }

    private static boolean matches(QuotaEntity entity, Map<String, ComponentData> filter, boolean strict) {
        int matched = 0;
        for (EntityData part : entity.parts()) {
            ComponentData wanted = filter.get(part.entityType());
            if (wanted != null) {
                boolean named = part.entityName() != null;
                boolean isWanted = wanted.matchType() == ANY || (wanted.matchType() == DEFAULT ? !named
                        : requireNonNull(wanted.match()).equals(part.entityName()));
                if (!isWanted) {
                    return false;
                }
                matched++;
            }
        }
        return matched == filter.size() && (!strict || matched == entity.parts().size());
    }

    private static DescribeClientQuotasResponse.EntryData describe(QuotaEntity entity,
            TreePMap<String, Double> values) {
        List<DescribeClientQuotasResponse.ValueData> described = new ArrayList<>();
        values.forEach((key, value) -> described.add(
                DescribeClientQuotasResponse.ValueData.builder().key(key).value(value).build()));
        return DescribeClientQuotasResponse.EntryData.builder().values(described)
                .entity(entity.parts().stream().map(part -> DescribeClientQuotasResponse.EntityData.builder()
                        .entityType(part.entityType()).entityName(part.entityName()).build()).toList())
                .build();
    }

    /** The response if the entire request fails. */
    static WireMessage failed(DescribeClientQuotasRequest request, short version, ErrorCode error) {
        return failed(Rejection.of(error));
    }

    private static WireMessage failed(Rejection rejection) {
        return DescribeClientQuotasResponse.builder().errorCode(rejection.error().code())
                .errorMessage(rejection.message()).entries(null).build();
    }
}
