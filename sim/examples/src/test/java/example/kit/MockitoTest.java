package example.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/**
 * Mockito works alongside the simulator's Java agent, although both rewrite classes. The outer test runs first, and
 * starts Mockito.
 */
@Tag("kit")
class MockitoTest {

    /** Only the inline mock maker can mock a final class. */
    static final class Account {

        private int balance;

        synchronized int deposit(int amount) throws InterruptedException {
            int before = balance;
            Thread.sleep(100);
            balance = before + amount;
            return balance;
        }
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void aSpyKeepsItsMonitor(Simulation sim) throws InterruptedException {
        Account account = spy(new Account());

        var first = sim.process("first", () -> account.deposit(1));
        var second = sim.process("second", () -> account.deposit(1));
        first.awaitExit();
        second.awaitExit();

        verify(account, times(2)).deposit(1);
        assertThat(account.deposit(0)).isEqualTo(2);
    }

    /** The mock is created before the simulation. */
    @Nested
    class InAField {

        private final Account account = mock();

        @SimulatedTest(seeds = 1, brokers = 1)
        void aVerificationWaitsInVirtualTime(Simulation sim) throws InterruptedException {
            when(account.deposit(1)).thenReturn(42);

            sim.process("app", () -> {
                Thread.sleep(5_000);
                account.deposit(account.deposit(1));
            });

            verify(account, timeout(10_000)).deposit(42);
        }
    }
}
