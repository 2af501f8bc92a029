package example.queue;

import java.io.IOException;

/** A service that prints shipping labels and has occasional short outages. */
interface Printer {

    void print(String label) throws IOException, InterruptedException;
}
