package dev.seedlog.specs.broker;

import org.junit.jupiter.api.Nested;

/** Runs the tests of a node with one shard on three shards. */
class OnThreeShardsTest {

    private static final int SHARDS = 3;

    @Nested
    class Allowed extends AclTest {
        @Override
        protected int shards() {
            return SHARDS;
        }
    }

    @Nested
    class Produced extends ProduceFetchTest {
        @Override
        protected int shards() {
            return SHARDS;
        }
    }

    @Nested
    class Listed extends OffsetsTest {
        @Override
        protected int shards() {
            return SHARDS;
        }
    }

    @Nested
    class Stored extends StorageTest {
        @Override
        protected int shards() {
            return SHARDS;
        }
    }

    @Nested
    class InTrouble extends DiskErrorsTest {
        @Override
        protected int shards() {
            return SHARDS;
        }
    }

    @Nested
    class Flushed extends SharedFlushesTest {
        @Override
        protected int shards() {
            return SHARDS;
        }
    }

    @Nested
    class Configured extends ConfigsTest {
        @Override
        protected int shards() {
            return SHARDS;
        }
    }

    @Nested
    class Asked extends ClusterQueriesTest {
        @Override
        protected int shards() {
            return SHARDS;
        }
    }

    @Nested
    class Misused extends SimBadInputTest {
        @Override
        protected int shards() {
            return SHARDS;
        }
    }

    @Nested
    class UsedByKafkasClients extends KafkaClientsTest {
        @Override
        protected int shards() {
            return SHARDS;
        }
    }
}
