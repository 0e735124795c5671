package org.tarndb.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Period;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.generic.GenericType;
import org.jdbi.v3.postgres.PostgresPlugin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.junit.TarnDatabase;

/** Runs Jdbi's PostgreSQL plugin, which requires the classes of the PostgreSQL driver. */
@Tag("slow")
@TarnDatabase(driver = TarnDatabase.Driver.POSTGRESQL)
class JdbiTest {
    private final Handle handle;

    JdbiTest(DataSource dataSource) {
        handle = Jdbi.create(dataSource).installPlugin(new PostgresPlugin()).open();
    }

    @AfterEach
    void close() {
        handle.close();
    }

    private <T> void roundTrip(String sqlType, GenericType<T> type, T value) {
        handle.execute("CREATE TABLE typed (v " + sqlType + ")");
        handle.createUpdate("INSERT INTO typed VALUES (:v)")
                .bindByType("v", value, type)
                .execute();
        assertEquals(value, handle.createQuery("TABLE typed").mapTo(type).one());
        handle.execute("DROP TABLE typed");
    }

    @Test
    void roundTripsPostgresTypes() {
        handle.execute("CREATE EXTENSION hstore");
        handle.execute("CREATE TYPE weekday AS ENUM ('MONDAY')");
        roundTrip("uuid", new GenericType<UUID>() {}, new UUID(1, 2));
        roundTrip("uuid[]", new GenericType<List<UUID>>() {}, List.of(new UUID(1, 2)));
        roundTrip("text[]", new GenericType<List<String>>() {}, List.of("a,\"b", ""));
        roundTrip("interval", new GenericType<Duration>() {}, Duration.ofMillis(90_061_500));
        roundTrip("interval", new GenericType<Period>() {}, Period.of(1, 2, 3));
        roundTrip("inet", new GenericType<InetAddress>() {}, InetAddress.getLoopbackAddress());
        roundTrip("weekday", new GenericType<DayOfWeek>() {}, DayOfWeek.MONDAY);
        roundTrip("hstore", new GenericType<Map<String, String>>() {}, Map.of("a", "\"b\""));
    }

    @Test
    void returnsKeysOfBatchAfterSavepoint() {
        handle.execute("CREATE TABLE item (id serial PRIMARY KEY, name text)");
        handle.useTransaction(transaction -> {
            transaction.savepoint("empty").execute("INSERT INTO item (name) VALUES ('undone')");
            transaction.rollbackToSavepoint("empty");
            assertEquals(
                    List.of(2, 3),
                    transaction
                            .prepareBatch("INSERT INTO item (name) VALUES (?)")
                            .add("a")
                            .add("b")
                            .executePreparedBatch("id")
                            .mapTo(Integer.class)
                            .list());
        });
        assertEquals(
                List.of("a", "b"),
                handle.createQuery("SELECT name FROM item ORDER BY id")
                        .mapTo(String.class)
                        .list());
    }
}
