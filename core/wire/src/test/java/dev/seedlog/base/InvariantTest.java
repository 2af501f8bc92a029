package dev.seedlog.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class InvariantTest {

    @Test
    void theMessageHasBothNumbers() {
        Invariant.check(true, "test-order", "offset %d after %d", 1, 2);
        InvariantViolation violation = assertThrows(InvariantViolation.class,
                () -> Invariant.check(false, "test-order", "offset %d after %d", 1, 2));
        assertEquals("invariant test-order is broken: offset 1 after 2", violation.getMessage());
    }
}
