package dev.seedlog.simjvm.hook;

import dev.seedlog.simjvm.hook.Hook.At;
import java.net.InetAddress;
import java.net.SocketImplFactory;
import java.nio.channels.spi.SelectorProvider;
import org.jspecify.annotations.Nullable;

/** Hooks for sockets, host name resolution, and the JVM-wide state of the JDK's HTTP clients. */
public final class NetworkHooks {

    private static final String ADDRESS = "java/net/InetAddress.";
    private static final String WWW = "sun/net/www/";
    private static final String MAX_DRAINED = WWW + "http/KeepAliveStreamCleaner.MAX_DATA_REMAINING";

    private NetworkHooks() {
    }

    private static HookedProcess process() {
        return ScheduledThread.require().process();
    }

    @Hook(at = At.BODY, of = "java/nio/channels/spi/SelectorProvider.provider")
    public static SelectorProvider selectorProvider() {
        return process().selectorProvider();
    }

    @Hook(at = At.READ, of = {"java/net/Socket.factory", "java/net/ServerSocket.factory"})
    public static @Nullable SocketImplFactory socketFactory(@Nullable SocketImplFactory shared) {
        return ScheduledThread.isScheduled() ? process().socketFactory() : shared;
    }

    /** The JDK parses a literal address without a lookup. */
    public static boolean isLookup(@Nullable String host) {
        return ScheduledThread.isScheduled() && host != null && !host.matches("|\\d+(\\.\\d+){3}|.*:.*:.*");
    }

    @Hook(at = At.BODY, of = ADDRESS + "getAllByName(Ljava/lang/String;)[Ljava/net/InetAddress;",
            when = "isLookup", in = NetworkHooks.class)
    public static InetAddress[] resolve(String host) {
        return new InetAddress[] {process().resolve(host)};
    }

    @Hook(at = At.BODY, of = ADDRESS + "getHostFromNameService", when = "isScheduled")
    public static String nameOf(InetAddress address) {
        return process().nameOf(address);
    }

    @Hook(at = At.BODY, of = ADDRESS + "getLocalHost", when = "isScheduled")
    public static InetAddress localHost() {
        return process().resolve(null);
    }

    /** The idle connections of HttpURLConnection belong to one process. */
    @Hook(at = At.READ, of = {WWW + "http/HttpClient.kac", WWW + "protocol/https/HttpsClient.kac"})
    public static Object keepAliveCache(Object shared) {
        return ScheduledThread.isScheduled() ? ProcessHooks.ownInstance(shared.getClass()) : shared;
    }

    /** A JVM-wide thread would drain an unread response. With this limit, its connection is closed. */
    @Hook(at = At.READ, of = MAX_DRAINED + "I")
    public static int maxDrainedBytes(int shared) {
        return ScheduledThread.isScheduled() ? -1 : shared;
    }

    /** Newer JDKs have the limit as a long. */
    @Hook(at = At.READ, of = MAX_DRAINED + "J")
    public static long maxDrainedBytes(long shared) {
        return ScheduledThread.isScheduled() ? -1 : shared;
    }

    /** The process keeps its HttpClients reachable, because a garbage collection would close their connections. */
    @Hook(at = At.EXIT, of = "jdk/internal/net/http/HttpClientFacade.<init>")
    public static void onHttpClientCreated(Object client) {
        ProcessHooks.onPoolCreated(client);
    }
}
