package dev.seedlog.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class RebalanceReasonsTest {

    @Test
    void theFirstThreeReasonsAreNamedAndTheOthersCounted() {
        RebalanceReasons reasons = RebalanceReasons.NONE.and("a joined");
        assertEquals("a joined", reasons.toString());
        reasons = reasons.and("b joined").and("c left");
        assertEquals("a joined, b joined, c left", reasons.toString());
        assertEquals("a joined, b joined, c left and 2 more", reasons.and("d left").and("e left").toString());
    }
}
