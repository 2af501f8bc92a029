package dev.seedlog.real;

import dev.seedlog.env.contract.SharedListenersContract;
import dev.seedlog.env.contract.TestWorld;
import org.junit.jupiter.api.Tag;

/** Runs the contract tests against the real operating system over TLS 1.3. */
@Tag("slow")
class TlsSharedListenersTest extends SharedListenersContract {

    @Override
    protected TestWorld newWorld() {
        return new TlsTestWorld("TLSv1.3");
    }
}
