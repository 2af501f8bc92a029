package dev.seedlog.registry;

import dev.seedlog.registry.RegistryException.Code;
import java.util.HashMap;
import java.util.Map;

/** Assigns ids to schemas. Clients cache ids, so an id is never removed and never names another schema. */
final class SchemaIds {

    /** Far above the ids of production registries, which tests may preload at any time. */
    static final int FIRST_ID = 10_000_001;
    private static final long MAX_BYTES = 32 << 20;
    private static final int OVERHEAD_BYTES = 256;

    private final Map<Integer, Schema> schemas = new HashMap<>();
    /** The first id of each {@link Schema#identity}. */
    private final Map<String, Integer> ids = new HashMap<>();
    private int nextId = FIRST_ID;
    private long usedBytes;

    Schema get(int id) {
        Schema schema = schemas.get(id);
        if (schema == null) {
            throw new RegistryException(Code.SCHEMA_NOT_FOUND, "Schema " + id + " not found");
        }
        return schema;
    }

    /** Returns the schema's id, and assigns an id if the schema is new. */
    int assign(Schema schema) {
        Integer known = ids.get(schema.identity);
        if (known != null) {
            return known;
        }
        while (schemas.containsKey(nextId)) {
            nextId++;
        }
        assign(schema, nextId);
        return nextId;
    }

    /** Gives the schema a fixed id, in addition to any id that it has. */
    void assign(Schema schema, int id) {
        Schema known = schemas.get(id);
        if (known != null && !known.identity.equals(schema.identity)) {
            throw new RegistryException(Code.NOT_PERMITTED, "Id " + id + " already belongs to a different schema");
        } else if (known != null) {
            return;
        } else if (usedBytes + schema.sizeBytes() > MAX_BYTES) {
            throw new RegistryException(Code.NOT_PERMITTED, "The registry is full: its schemas occupy 32 MiB. A reset"
                    + " keeps all ids resolvable, so start a new registry");
        }
        usedBytes += schema.sizeBytes() + OVERHEAD_BYTES;
        schemas.put(id, schema);
        ids.putIfAbsent(schema.identity, id);
    }
}
