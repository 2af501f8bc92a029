package dev.seedlog.specs.broker.tenant;

import dev.seedlog.sim.workload.hostile.OversizedValues;
import dev.seedlog.sim.workload.hostile.RequestGenerator;
import dev.seedlog.sim.workload.hostile.RequestGenerator.Field;
import dev.seedlog.sim.workload.hostile.ValidValues;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A request field, or the request's client id if {@code field} is null. Fields come from the message definitions.
 *
 * @param partitions the length of the request's partition lists. With one partition, more copies fit into a budget.
 */
record RequestField(Api api, Field field, int partitions) implements SizedInput {

    /** Lists the fields of every API that the tenant is authorized to use, except for describe and list requests. */
    static List<SizedInput> all(Tenant tenant) {
        List<SizedInput> all = new ArrayList<>();
        for (Api api : tenant.apis()) {
            if (!Tenant.isQuery(api) && tenant.isAuthorizedFor(api)) {
                List<Field> fields = OversizedValues.fieldsOf(api);
                boolean hasPartitions = fields.stream().anyMatch(OversizedValues::isPartitionList);
                all.add(new RequestField(api, null, 1));
                for (Field field : fields) {
                    all.add(new RequestField(api, field, 1));
                    if (hasPartitions && field.type() == String.class && !field.isList()) {
                        all.add(new RequestField(api, field, TenantCluster.PARTITIONS));
                    }
                }
            }
        }
        return all;
    }

    @Override
    public List<Long> sizes() {
        return field == null ? OversizedValues.STRING_BYTES : OversizedValues.sizesOf(field);
    }

    /** Copies of a number use little memory, and copies of a list take long to generate. */
    @Override
    public int maxCopies() {
        return field != null && (field.isList() || field.type() == int.class) ? 20 : 1_200;
    }

    @Override
    public boolean store(Tenant tenant, long size, int copy) {
        String name = tenant.newName();
        ValidValues valid = tenant.values(name);
        tenant.clientId(field == null ? OversizedValues.pad(name, (int) size) : Tenant.CLIENT_ID);
        List<ValidValues.Step> steps = new ArrayList<>(ValidValues.stepsBefore(api));
        steps.removeIf(step -> step.api() == api);
        // The first JoinGroup request only returns a member id.
        steps.addAll(Collections.nCopies(api == Api.JOIN_GROUP ? 2 : 1, new ValidValues.Step(api, version(tenant))));
        boolean isAccepted = false;
        for (ValidValues.Step step : steps) {
            WireMessage response = tenant.call(step.api(), step.version(),
                    new OversizedValues(valid, field, (int) size, name, partitions));
            valid.learn(response);
            if (step.api() == api && Tenant.succeeded(response)) {
                isAccepted = true;
                break;
            }
        }
        tenant.clientId(Tenant.CLIENT_ID);
        return isAccepted;
    }

    /** The newest version that has the field, which is the newest version whose size depends on the field's size. */
    private short version(Tenant tenant) {
        short newest = tenant.versionOf(api);
        for (short version = newest; field != null && version >= api.lowestVersion(); version--) {
            if (encodedBytes(tenant, version, 40) != encodedBytes(tenant, version, 41)) {
                return version;
            }
        }
        return newest;
    }

    private int encodedBytes(Tenant tenant, short version, int size) {
        return RequestGenerator.generate(api, version, new OversizedValues(tenant.values("n"), field, size, "n", 1))
                .sizeBytes(version);
    }

    @Override
    public String toString() {
        return api.apiName() + " " + (field == null ? "client id" : field.struct() + "." + field.name())
                + (partitions > 1 ? ", many partitions" : "");
    }
}
