package dev.seedlog.specs.broker.badinput;

import dev.seedlog.specs.broker.OnOneAndThreeShards;
/** In a simulated world. */
@OnOneAndThreeShards
class SimBadInputTest extends BadInputTest {
}
