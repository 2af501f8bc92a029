package dev.seedlog.real;

import dev.seedlog.env.contract.NetworkContract;
import dev.seedlog.env.contract.TestWorld;

/** Runs the contract tests against the real operating system over TLS 1.3. */
class TlsNetworkTest extends NetworkContract {

    @Override
    protected TestWorld newWorld() {
        return new TlsTestWorld("TLSv1.3");
    }
}
