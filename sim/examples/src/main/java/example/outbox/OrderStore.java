package example.outbox;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Provides access to the {@code orders} and {@code outbox} database tables. Changes take effect on {@link #commit}. */
class OrderStore implements AutoCloseable {

    private final Connection connection;

    OrderStore(String url) throws SQLException {
        connection = DriverManager.getConnection(url);
        connection.setAutoCommit(false);
    }

    boolean addIfNew(String id) throws SQLException {
        return update("insert into orders select cast(? as varchar) except select id from orders", id) == 1;
    }

    void addToOutbox(String id) throws SQLException {
        update("insert into outbox values (?)", id);
    }

    void removeFromOutbox(String id) throws SQLException {
        update("delete from outbox where id = ?", id);
    }

    List<String> outbox() throws SQLException {
        try (var statement = connection.createStatement(); var rows = statement.executeQuery("select id from outbox")) {
            List<String> ids = new ArrayList<>();
            while (rows.next()) {
                ids.add(rows.getString(1));
            }
            return ids;
        }
    }

    void commit() throws SQLException {
        connection.commit();
    }

    private int update(String sql, String id) throws SQLException {
        try (var statement = connection.prepareStatement(sql)) {
            statement.setString(1, id);
            return statement.executeUpdate();
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
