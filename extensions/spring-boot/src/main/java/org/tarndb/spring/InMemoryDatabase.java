package org.tarndb.spring;

import java.sql.Connection;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.jdbc.support.JdbcUtils;
import org.tarndb.jdbc.TarnDriver;

/** The default database of an application context. It opens on first use and closes with the context. Thread-safe. */
final class InMemoryDatabase implements AutoCloseable {
    private final ReentrantLock lock = new ReentrantLock();
    private final String address = DataSources.IN_MEMORY_PREFIX + UUID.randomUUID();

    /** Keeps the database open while the pool has no connections. */
    private @Nullable Connection connection;

    /**
     * Opens the database if necessary and returns its URL.
     *
     * @param properties the end of the URL, which is empty or starts with a semicolon
     */
    String open(String properties) {
        String url = address + properties + (properties.contains("keep_open") ? "" : ";keep_open=false");
        lock.lock();
        try {
            if (connection == null) {
                connection = DataSourceUtils.getConnection(new SimpleDriverDataSource(new TarnDriver(), url));
            }
            return url;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            JdbcUtils.closeConnection(connection);
        } finally {
            lock.unlock();
        }
    }
}
