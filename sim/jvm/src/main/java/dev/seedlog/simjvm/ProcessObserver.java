package dev.seedlog.simjvm;

import dev.seedlog.base.HostPort;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import org.jspecify.annotations.Nullable;

/**
 * Observes a simulated Java process. Callbacks run in the middle of an event loop iteration, so an observer that
 * injects a fault must schedule the fault as a separate event.
 */
public interface ProcessObserver {

    /** Whether {@link #onLog} wants the lines of a class. */
    default boolean isLogged(Level level, String className) {
        return false;
    }

    /** The process logs a line. That of standard output has the level INFO and an empty class name. */
    default void onLog(Level level, String className, String line) {
    }

    /** A thread has ended with an exception. */
    default void onUncaught(Throwable thrown) {
    }

    /** The process creates an AssertionError, which it may catch. The constructor of a subclass has not run yet. */
    default void onAssertion(AssertionError created) {
    }

    /** A KafkaConsumer or KafkaShareConsumer returns these ConsumerRecords. */
    default void onPoll(Object records) {
    }

    /** A driver, a data source or a pool returns a connection. The process gets the result in its place. */
    default Connection onJdbcConnection(Connection connection) {
        return connection;
    }

    /** The process has crashed or exited before the end of the run. The driver calls this between two events. */
    default void onEnded() {
    }

    /** The process writes bytes to a broker, which leave at the end of the turn. */
    default void onWrite(long connection, byte[] bytes) {
    }

    /** Bytes of a broker arrive. Returns false to lose them and reset their connection. */
    default boolean onReceive(long connection, byte[] bytes) {
        return true;
    }

    /** The process starts or stops listening on a port. */
    default void onListen(int port, boolean isListening) {
    }

    /** The process writes bytes to a Java process that it has connected to. */
    default void onCall(long connection, HostPort service, byte[] bytes) {
    }

    /** Bytes arrive on such a connection. Returns false to lose them and reset it. */
    default boolean onCallResponse(long connection, HostPort service, byte[] bytes) {
        return true;
    }

    /** The process writes bytes to a connection that it has accepted. */
    default void onRespond(String caller, byte[] bytes) {
    }

    /** The application has read a static field that all processes share. A primitive value is null. */
    default void onStaticRead(String fieldName, @Nullable Object value) {
    }

    /** The application has written such a field. */
    default void onStaticWrite(String fieldName) {
    }
}
