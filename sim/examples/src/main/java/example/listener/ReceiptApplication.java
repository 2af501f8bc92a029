package example.listener;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** A Spring Boot application with one listener. The profile {@code faulty} selects the buggy listener. */
@SpringBootApplication
public class ReceiptApplication {

    public static void main(String... args) {
        SpringApplication.run(ReceiptApplication.class, args);
    }
}
