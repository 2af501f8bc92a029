package dev.seedlog.real;

import dev.seedlog.env.contract.NetworkContract;
import dev.seedlog.env.contract.TestWorld;
import org.junit.jupiter.api.Tag;

/** Runs the contract tests against the real operating system over TLS 1.2. */
@Tag("slow")
class OldTlsNetworkTest extends NetworkContract {

    @Override
    protected TestWorld newWorld() {
        return new TlsTestWorld("TLSv1.2");
    }
}
