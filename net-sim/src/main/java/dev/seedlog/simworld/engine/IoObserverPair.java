package dev.seedlog.simworld.engine;

/** Forwards every callback to two observers, in order. */
record IoObserverPair(IoObserver first, IoObserver second) implements IoObserver {

    @Override
    public void onSent(long connection, boolean byOpener, String from, String to, byte[] bytes) {
        first.onSent(connection, byOpener, from, to, bytes);
        second.onSent(connection, byOpener, from, to, bytes);
    }

    @Override
    public void onRead(long connection, boolean byOpener, int lengthBytes) {
        first.onRead(connection, byOpener, lengthBytes);
        second.onRead(connection, byOpener, lengthBytes);
    }

    @Override
    public void onClosed(long connection) {
        first.onClosed(connection);
        second.onClosed(connection);
    }

    @Override
    public void onWrite(String node, String path) {
        first.onWrite(node, path);
        second.onWrite(node, path);
    }

    @Override
    public void onReplace(String node, String path) {
        first.onReplace(node, path);
        second.onReplace(node, path);
    }

    @Override
    public void onFlushed(String node, String path, long beganNanos, boolean failed) {
        first.onFlushed(node, path, beganNanos, failed);
        second.onFlushed(node, path, beganNanos, failed);
    }

    @Override
    public void beforeEvent() {
        first.beforeEvent();
        second.beforeEvent();
    }

    @Override
    public void afterEvent() {
        first.afterEvent();
        second.afterEvent();
    }
}
