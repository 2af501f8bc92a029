package dev.seedlog.replica.fetch;

import dev.seedlog.env.Clock;
import dev.seedlog.env.RequestFailures;
import dev.seedlog.env.Timers;
import dev.seedlog.env.WorkTime;
import dev.seedlog.replica.served.ServedPartition;
import dev.seedlog.replica.served.Waiter;
import dev.seedlog.wire.ErrorCode;
import java.util.function.Consumer;

/**
 * This shard's part of a fetch whose client is connected to another shard. It sends a first result at once. Until there
 * is enough data, it sends another one whenever a partition changes.
 */
public final class ShardFetch implements Waiter {

    private final PartitionReader reader;
    private final ShardFetchRequest request;
    private final Clock clock;
    private final RequestFailures failures;
    private final Consumer<ShardFetchResult> onResult;
    private final Rereads rereads;
    private boolean reading;
    private boolean done;

    /** Creates a fetch that has just arrived. */
    public ShardFetch(PartitionReader reader, ShardFetchRequest request, Clock clock, Timers timers,
            RequestFailures failures, Consumer<ShardFetchResult> onResult) {
        this.reader = reader;
        this.request = request;
        this.clock = clock;
        this.rereads = new Rereads(timers, this::readAgain);
        this.failures = failures;
        this.onResult = onResult;
    }

    /** Reads for the first time. */
    public void begin() {
        WorkTime time = new WorkTime(clock);
        ShardFetchResult first = read(true);
        send(first, request.waits() || first.coldWaitMs() > 0, time);
    }

    /** Sends no further results. */
    public void cancel() {
        done = true;
        request.partitions().forEach(SessionPartition::unwatch);
    }

    /** An unexpected exception fails all partitions, which completes the fetch. */
    private ShardFetchResult read(boolean isFirst) {
        try {
            return isFirst ? reader.readFirst(request) : reader.readAgain(request);
        } catch (RuntimeException | StackOverflowError e) {
            failures.contain("A fetch for another shard", request.reader().client().address(), e);
            ShardFetchResult result = new ShardFetchResult(request.partitions().size());
            for (SessionPartition partition : request.partitions()) {
                FetchedPartition failed = new FetchedPartition(partition, ErrorCode.UNKNOWN_SERVER_ERROR);
                result.add(failed);
                result.count(failed);
            }
            return result;
        }
    }

    private void send(ShardFetchResult result, boolean waits, WorkTime time) {
        if (!waits || result.isEnough(request.minBytes())) {
            cancel();
        }
        reader.countRead(request.reader(), result);
        watch(result);
        result.leaveShard(!done, time.nanos());
        onResult.accept(result);
    }

    private void watch(ShardFetchResult result) {
        if (!done) {
            result.partitions().forEach(partition -> partition.requested().watch(partition.served(), this));
        }
    }

    @Override
    public void moved(ServedPartition partition) {
        // A read can take a directory offline, which ends leader epochs. Its result contains the error.
        if (!reading) {
            rereads.request();
        }
    }

    private void readAgain() {
        if (done) {
            return;
        }
        WorkTime time = new WorkTime(clock);
        reading = true;
        ShardFetchResult result = read(false);
        reading = false;
        if (result.sizeBytes() > 0 || result.isUrgent()) {
            send(result, true, time);
        } else {
            watch(result);
        }
    }

    @Override
    public boolean done() {
        return done;
    }
}
