package dev.seedlog.share;

import java.util.List;

/** The APIs of the share coordinator. Only brokers call them. */
public final class StateApis {

    public static final StateApi<?, ?> INITIALIZE = new InitializeStateApi();
    public static final StateApi<?, ?> READ = new ReadStateApi();
    public static final StateApi<?, ?> WRITE = new WriteStateApi();
    public static final StateApi<?, ?> DELETE = new DeleteStateApi();
    public static final StateApi<?, ?> SUMMARY = new StateSummaryApi();
    public static final List<StateApi<?, ?>> ALL = List.of(INITIALIZE, READ, WRITE, DELETE, SUMMARY);

    private StateApis() {
    }
}
