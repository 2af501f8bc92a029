package dev.seedlog.specs.quorum;

import dev.seedlog.controller.AlterConfigsHandler;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.quorum.ControllerHost;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import java.util.List;

/** Sets a configuration of all brokers through a controller. */
final class ConfigWrite implements Reply<IncrementalAlterConfigsResponse> {

    private final Runnable onAcknowledged;

    private ConfigWrite(Runnable onAcknowledged) {
        this.onAcknowledged = onAcknowledged;
    }

    static void submit(ControllerHost controller, String key, String value, Runnable onAcknowledged) {
        AlterableConfig config = AlterableConfig.builder().name(key).configOperation((byte) 0).value(value).build();
        IncrementalAlterConfigsRequest request = IncrementalAlterConfigsRequest.builder().resources(List.of(
                AlterConfigsResource.builder().resourceType(ConfigResource.BROKER).resourceName("")
                        .configs(List.of(config)).build()))
                .build();
        controller.submit(AlterConfigsHandler.INCREMENTAL_CALL, request, 30_000, new ConfigWrite(onAcknowledged));
    }

    @Override
    public void respond(IncrementalAlterConfigsResponse response) {
        if (response.responses().get(0).errorCode() == 0) {
            onAcknowledged.run();
        }
    }

    @Override
    public void reject(Rejection rejection) {
        // The write was not acknowledged.
    }
}
