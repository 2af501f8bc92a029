package example.listener;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** A Spring Boot application with one Kafka listener. The {@code faulty} Spring profile selects the buggy listener. */
@SpringBootApplication
public class ReceiptApplication {

    public static void main(String... args) {
        SpringApplication.run(ReceiptApplication.class, args);
    }
}
