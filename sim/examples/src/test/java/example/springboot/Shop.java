package example.springboot;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;

/** An application that collects orders. It does not depend on Seedlog. */
@SpringBootApplication
class Shop {

    private final BlockingQueue<String> orders = new LinkedBlockingQueue<>();

    @KafkaListener(topics = "orders", groupId = "shop", properties = "auto.offset.reset=earliest")
    void onOrder(String order) {
        orders.add(order);
    }

    /** Waits for the next order, and returns null if none arrives within a minute. */
    String nextOrder() throws InterruptedException {
        return orders.poll(1, TimeUnit.MINUTES);
    }
}
