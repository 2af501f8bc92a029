package dev.seedlog.server.pipeline;

import dev.seedlog.request.RequestHandler;
import dev.seedlog.request.RequestReader;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.frame.Dialect;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The registry of APIs that a listener serves, with one row (a definition and a handler) per API. ApiVersions
 * responses, routing between shards and authorization are all derived from this table.
 */
public final class ApiTable {

    private final Map<Api, Row<?>> rows = new EnumMap<>(Api.class);
    private final Dialect dialect;

    /** Creates a table with all versions of this release. */
    public ApiTable() {
        this(Dialect.SEEDLOG);
    }

    /** Creates the table of a listener, which serves only the versions of the node's dialect. */
    public ApiTable(Dialect dialect) {
        this.dialect = dialect;
    }

    public Dialect dialect() {
        return dialect;
    }

    /**
     * An API and its handler.
     *
     * @param definition the description of the API
     * @param handler handles requests
     * @param <Q> the request's type
     */
    public record Row<Q extends WireMessage>(ApiDefinition<Q> definition, @Nullable RequestHandler<Q> handler) {
    }

    /** Starts a row, which {@link ApiRow#handledBy} adds to this table. */
    public <Q extends WireMessage> ApiRow<Q> serve(Api api, RequestReader<Q> reader) {
        return new ApiRow<>(api, reader, this::add);
    }

    /** Adds a row, replacing one of the same API. */
    public <Q extends WireMessage> void add(ApiDefinition<Q> definition, @Nullable RequestHandler<Q> handler) {
        rows.put(definition.api(), new Row<>(definition.upTo(dialect.versions().highest(definition.api())), handler));
    }

    /**
     * Adds rows with stages before their handlers.
     *
     * @param table has the handlers; the stages get null if one is missing
     * @param stages in the order in which requests pass them
     */
    public void addAll(List<ApiDefinition<?>> apis, ApiTable table, RequestStage... stages) {
        apis.forEach(api -> add(api, table, stages));
    }

    private <Q extends WireMessage> void add(ApiDefinition<Q> api, ApiTable table, RequestStage... stages) {
        RequestHandler<Q> handler = table.handlerOf(api);
        for (int i = stages.length - 1; i >= 0; i--) {
            handler = stages[i].before(api, handler);
        }
        add(api, handler);
    }

    /**
     * Wraps a stage, so that this table receives the rows as they are after that stage. A request that the stage has
     * delayed or sent to another shard continues through this table.
     */
    public RequestStage resumingAfter(RequestStage stage) {
        return new RequestStage() {
            @Override
            public <Q extends WireMessage> @Nullable RequestHandler<Q> before(ApiDefinition<Q> api,
                    @Nullable RequestHandler<Q> next) {
                if (next != null) {
                    add(api, next);
                }
                return stage.before(api, next);
            }
        };
    }

    /** The row of an API. */
    public @Nullable Row<?> find(Api api) {
        return rows.get(api);
    }

    /** The handler of an API. */
    @SuppressWarnings("unchecked")
    public <Q extends WireMessage> @Nullable RequestHandler<Q> handlerOf(ApiDefinition<Q> definition) {
        Row<?> row = rows.get(definition.api());
        return row == null ? null : (RequestHandler<Q>) row.handler();
    }

    /** All definitions, sorted by API key. */
    public List<ApiDefinition<?>> definitions() {
        List<ApiDefinition<?>> definitions = new ArrayList<>(rows.size());
        rows.values().forEach(row -> definitions.add(row.definition()));
        return definitions;
    }
}
