package dev.seedlog.sim.workload.quota;

import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.AlterClientQuotasRequest;
import dev.seedlog.wire.message.AlterClientQuotasRequest.EntityData;
import dev.seedlog.wire.message.AlterClientQuotasRequest.EntryData;
import dev.seedlog.wire.message.AlterClientQuotasRequest.OpData;
import dev.seedlog.wire.message.AlterClientQuotasResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sets or removes a client id's quota through any broker.
 *
 * @param key the kind of quota, such as {@code producer_byte_rate}
 * @param limit the new limit; null to remove the quota
 */
record QuotaChange(String clientId, String key, @Nullable Double limit) implements AdminCall<Void> {

    /** Removes the quota. */
    QuotaChange removal() {
        return new QuotaChange(clientId, key, null);
    }

    @Override
    public Api api() {
        return Api.ALTER_CLIENT_QUOTAS;
    }

    @Override
    public Target target() {
        return new AnyBroker();
    }

    @Override
    public WireMessage request(short version) {
        OpData change = OpData.builder().key(key).value(limit == null ? 0 : limit).remove(limit == null).build();
        return AlterClientQuotasRequest.builder().entries(List.of(EntryData.builder().ops(List.of(change))
                .entity(List.of(EntityData.builder().entityType("client-id").entityName(clientId).build()))
                .build())).build();
    }

    @Override
    public Response<Void> read(WireReader body, short version) {
        AlterClientQuotasResponse.EntryData response = AlterClientQuotasResponse.read(body, version).entries().get(0);
        return Response.failed(response.errorCode(), response.errorMessage());
    }
}
