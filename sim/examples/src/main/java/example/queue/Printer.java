package example.queue;

import java.io.IOException;

/** A service that prints shipping labels. It is sometimes down for a moment. */
interface Printer {

    void print(String label) throws IOException, InterruptedException;
}
