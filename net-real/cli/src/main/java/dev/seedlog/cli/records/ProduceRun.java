package dev.seedlog.cli.records;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.Nanos;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.SessionProgram;
import dev.seedlog.cli.client.Topics;
import dev.seedlog.client.ClientChannel;
import dev.seedlog.client.produce.Partitioner;
import dev.seedlog.client.produce.Producer;
import dev.seedlog.client.produce.ProducerBatch;
import dev.seedlog.client.produce.ProducerListener;
import dev.seedlog.client.produce.ProducerRecord;
import dev.seedlog.client.produce.ProducerSession;
import dev.seedlog.client.produce.ProducerSettings;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.Compression;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Executes one {@code produce} command using three threads: a reader thread reads the input, the session's event loop
 * sends the records, and the command thread prints the acknowledgements. Each record counts against a memory budget
 * until its acknowledgement is printed, so a slow cluster or a slow reader of standard output applies backpressure to
 * the input.
 *
 * <p>A record that may exceed the topic's size limit is sent on its own. If that record is rejected, no later record
 * has been written to any partition.
 */
final class ProduceRun {

    private static final int BUDGET_BYTES = 16 * 1024 * 1024;
    /** The objects of a record on the heap. */
    private static final int RECORD_OBJECT_BYTES = 200;
    /** The records that are divided into batches together. They must fit into the budget twice. */
    private static final int CHUNK_BYTES = BUDGET_BYTES / 16;
    private static final int MAX_IN_FLIGHT = 5;
    private static final short ACKS_ALL = -1;
    private static final long RETRY_BACKOFF_NANOS = Nanos.ofMillis(20);

    private final ClientSession session;
    private final MetadataResponseTopic topic;
    private final String name;
    private final Compression compression;
    private final RecordPrinter printer;
    private final BatchLimit limit;
    private final Semaphore budget = new Semaphore(BUDGET_BYTES);
    private final BlockingQueue<Result> results = new LinkedBlockingQueue<>();
    /** The records that were passed to the producer. */
    private final AtomicLong submitted = new AtomicLong();
    /** Completes with null at the end of the input, or with the first failure. No input is sent afterwards. */
    private final CompletableFuture<@Nullable CommandFailure> inputEnd = new CompletableFuture<>();

    /** These belong to the event loop. */
    @LateInit
    private Producer producer;
    @LateInit
    private Partitioner partitioner;

    /** The size up to which the topic accepts a record. It belongs to the thread that reads the input. */
    private int acceptedBytes;

    /** These belong to the command's thread. */
    private long settled;
    private long acknowledged;
    private @Nullable CommandFailure failure;

    /** Parses the text of a record. */
    interface Parser {

        /** The record with this number, from 1. */
        ProducerRecord parse(byte[] text, long number);
    }

    /**
     * The outcome of sending a batch.
     *
     * @param failure null if the batch was acknowledged
     */
    private record Result(ProducerBatch batch, long baseOffset, @Nullable CommandFailure failure) {
    }

    ProduceRun(ClientSession session, MetadataResponseTopic topic, Compression compression, RecordPrinter printer) {
        this.session = session;
        this.topic = topic;
        this.name = requireNonNull(topic.name());
        this.compression = compression;
        this.printer = printer;
        this.limit = BatchLimit.of(session, name);
        this.acceptedBytes = limit.recordsBytes(0);
        session.execute(this::start);
    }

    private void start(SessionProgram clients) {
        long timeoutNanos = session.timeout().toNanos();
        // The broker reports slow replication before the client closes the connection.
        int replicationTimeoutMs = (int) Math.min(Integer.MAX_VALUE, session.timeout().toMillis() / 3 + 1);
        ProducerSettings settings = new ProducerSettings(ACKS_ALL, true, MAX_IN_FLIGHT, replicationTimeoutMs,
                RETRY_BACKOFF_NANOS, timeoutNanos, true);
        clients.cluster().want(List.of(name));
        partitioner = new Partitioner(name, compression, limit.recordsBytes(Integer.MAX_VALUE), clients.env().random());
        producer = new Producer(clients.env(), clients.cluster(), settings, new BatchBuilder(clients.codecs()),
                new Results(clients));
    }

    /**
     * Sends the input, and returns when all of it is acknowledged.
     *
     * @throws CommandFailure otherwise; it says how many records were acknowledged
     */
    void produce(InputRecords input, Parser parser) {
        Thread reader = new Thread(() -> read(input, parser), "input");
        // A read from standard input cannot be interrupted.
        reader.setDaemon(true);
        reader.start();
        try {
            awaitResults();
        } catch (CommandFailure e) {
            fail(e);
        } finally {
            endInput(null);
            reader.interrupt();
        }
        CommandFailure first = failure != null ? failure : inputEnd.join();
        if (first != null) {
            throw new CommandFailure(first.kind(), first.getMessage() + "; " + (submitted.get() == 0
                    ? "nothing was sent" : acknowledged + " of " + submitted + " sent records were acknowledged"));
        }
    }

    private void awaitResults() {
        while (!isComplete() && !session.isInterrupted()) {
            boolean wasIdle = isIdle();
            session.awaitUntil(() -> !results.isEmpty() || isComplete() || isIdle() != wasIdle, () -> wasIdle
                    ? "for records on standard input" : "for topic '" + name + "' to acknowledge records");
            printResults();
        }
        if (session.isInterrupted()) {
            fail(new CommandFailure(CommandFailure.Kind.INTERRUPTED, "interrupted"));
            session.awaitUntil(() -> {
                printResults();
                return isComplete();
            }, ClientSession.GRACE_AFTER_INTERRUPT);
        }
    }

    private boolean isComplete() {
        return inputEnd.isDone() && isIdle();
    }

    private boolean isIdle() {
        return settled == submitted.get();
    }

    private void printResults() {
        List<Result> ended = new ArrayList<>();
        results.drainTo(ended);
        for (Result result : ended) {
            List<ProducerRecord> records = result.batch().records();
            settled += records.size();
            if (result.failure() == null) {
                acknowledged += records.size();
            } else {
                fail(result.failure());
            }
        }
        try {
            for (Result result : ended) {
                print(result);
            }
            printer.flush();
        } catch (IOException e) {
            fail(CommandFailure.ofRequiredOutput(e));
        }
    }

    private void print(Result result) throws IOException {
        List<ProducerRecord> records = result.batch().records();
        for (int i = 0; result.failure() == null && i < records.size(); i++) {
            printer.print(result.batch().partition(), result.baseOffset() < 0 ? -1 : result.baseOffset() + i,
                    records.get(i));
        }
        budget.release(records.stream().mapToInt(ProduceRun::cost).sum());
    }

    private void fail(CommandFailure why) {
        failure = requireNonNullElse(failure, why);
        endInput(why);
    }

    /** After this, {@link #submitted} does not change. */
    private synchronized void endInput(@Nullable CommandFailure why) {
        inputEnd.complete(why);
        session.signal();
    }

    private void read(InputRecords input, Parser parser) {
        try {
            while (!input.hasEnded() && !inputEnd.isDone()) {
                parse(input.read(), parser);
            }
            endInput(null);
        } catch (CommandFailure e) {
            endInput(e);
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            endInput(CommandFailure.failed("cannot read standard input: " + e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends records in chunks. The records before a malformed one are sent, and none after it. */
    private void parse(List<byte[]> texts, Parser parser) throws InterruptedException {
        List<ProducerRecord> chunk = new ArrayList<>();
        int chunkBytes = 0;
        try {
            for (byte[] text : texts) {
                ProducerRecord record = parser.parse(text, submitted.get() + chunk.size() + 1);
                if (record.partition() >= topic.partitions().size()) {
                    throw Topics.missingPartition(topic, record.partition());
                }
                boolean mayBeTooLarge = record.sizeBytes() > acceptedBytes;
                if (mayBeTooLarge || chunkBytes >= CHUNK_BYTES) {
                    submit(List.copyOf(chunk), chunkBytes);
                    chunk.clear();
                    chunkBytes = 0;
                }
                if (mayBeTooLarge) {
                    submitAlone(record);
                } else {
                    chunk.add(record);
                    chunkBytes += cost(record);
                }
            }
        } catch (CommandFailure e) {
            submit(chunk, chunkBytes);
            throw e;
        }
        submit(chunk, chunkBytes);
    }

    private void submitAlone(ProducerRecord record) throws InterruptedException {
        awaitSettled();
        submit(List.of(record), cost(record));
        awaitSettled();
        // A compressed record proves nothing about another one of its size.
        if (compression == Compression.NONE || limit.bytes().isEmpty()) {
            acceptedBytes = record.sizeBytes();
        }
    }

    /** The full budget is available again once every submitted record has a result. */
    private void awaitSettled() throws InterruptedException {
        budget.acquire(BUDGET_BYTES);
        budget.release(BUDGET_BYTES);
    }

    private void submit(List<ProducerRecord> records, int costBytes) throws InterruptedException {
        budget.acquire(costBytes);
        synchronized (this) {
            if (!inputEnd.isDone() && !records.isEmpty()) {
                submitted.addAndGet(records.size());
                session.execute(clients -> send(clients, records));
                session.signal();
            }
        }
    }

    private void send(SessionProgram clients, List<ProducerRecord> records) {
        // As in Kafka's producer, keys are hashed over partitions that were added since the start.
        int partitions = Math.max(topic.partitions().size(), clients.cluster().view().partitionCount(name));
        partitioner.divide(records, partitions).forEach(producer::add);
        producer.advance();
    }

    private static int cost(ProducerRecord record) {
        return Math.min(BUDGET_BYTES / 2, record.sizeBytes() + RECORD_OBJECT_BYTES * (1 + record.headers().size()));
    }

    /** Passes the results from the event loop to the command's thread. */
    private final class Results implements ProducerListener {

        private final SessionProgram clients;

        private Results(SessionProgram clients) {
            this.clients = clients;
        }

        @Override
        public void onSession(ProducerSession begun) {
            // The producer keeps its sequence numbers itself.
        }

        @Override
        public void onSessionRejected(ErrorCode why) {
            session.fail(clients.failure("produce to topic '" + name + "'", why,
                    why == ErrorCode.CLUSTER_AUTHORIZATION_FAILED ? "the user may not write to any topic" : null));
        }

        @Override
        public void onSending(ProducerBatch batch, ClientChannel channel) {
            // Only a result counts.
        }

        @Override
        public void onAcked(ProducerBatch batch, ClientChannel channel, long baseOffset) {
            add(new Result(batch, baseOffset, null));
        }

        @Override
        public void onUnknown(ProducerBatch batch) {
            add(new Result(batch, -1, explain("confirm", batch, ErrorCode.REQUEST_TIMED_OUT)));
        }

        @Override
        public void onRejected(ProducerBatch batch, ErrorCode why) {
            add(new Result(batch, -1, explain("produce", batch, why)));
        }

        /** After a timeout, the error of the last attempt says more. */
        private CommandFailure explain(String verb, ProducerBatch batch, ErrorCode why) {
            String records = batch.records().size() == 1 ? " record " : " the batch that starts with record ";
            ErrorCode error = batch.lastError() == ErrorCode.NONE ? why : batch.lastError();
            return clients.failure(verb + records + batch.records().get(0).number() + " for " + batch.partition(),
                    error, limit.explain(batch, error));
        }

        private void add(Result result) {
            results.add(result);
            session.signal();
        }
    }
}
