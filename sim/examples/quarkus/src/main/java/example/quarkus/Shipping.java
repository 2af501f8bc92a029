package example.quarkus;

import io.quarkus.logging.Log;
import io.smallrye.reactive.messaging.annotations.Blocking;
import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

/** A SmallRye Reactive Messaging processor that writes a shipment for each order, on a worker thread. */
@ApplicationScoped
public class Shipping {

    @Incoming("orders")
    @Outgoing("shipments")
    @Blocking
    public String ship(String order) {
        Log.infof("shipped %s", order);
        return order;
    }
}
