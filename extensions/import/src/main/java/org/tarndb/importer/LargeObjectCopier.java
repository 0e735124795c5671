package org.tarndb.importer;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.ErrorCode;

/** Copies and verifies the large objects of a PostgreSQL database, with their OIDs. */
final class LargeObjectCopier {
    private static final int CHUNK_BYTES = 1 << 20;

    /** The size of a transaction, in which each object also counts for {@link #OBJECT_BYTES}. */
    private static final int BATCH_BYTES = 4 << 20;

    private static final int OBJECT_BYTES = 512;
    private static final String GET = "SELECT pg_catalog.lo_get(?::bigint::oid, ?, " + CHUNK_BYTES + ")";

    private LargeObjectCopier() {}

    /** Returns the number of objects. It reads them through functions, because only superusers may read the pages. */
    static long copy(Connection source, Connection target, Monitor monitor) throws SQLException {
        long count = 0;
        long batchBytes = 0;
        target.setAutoCommit(false);
        try (Statement list = source.createStatement();
                PreparedStatement read = source.prepareStatement(GET);
                PreparedStatement create = target.prepareStatement("SELECT pg_catalog.lo_create(?::bigint::oid)");
                PreparedStatement write = target.prepareStatement("SELECT pg_catalog.lo_put(?::bigint::oid, ?, ?)");
                PreparedStatement verify = target.prepareStatement(GET)) {
            list.setFetchSize(1000);
            ResultSet oids = monitor.watch(list).executeQuery("SELECT oid FROM pg_largeobject_metadata ORDER BY oid");
            for (; oids.next(); count++) {
                long oid = oids.getLong(1);
                create.setLong(1, oid);
                create.execute();
                byte[] chunk;
                long offset = 0;
                do {
                    monitor.working("copying large object " + oid, 0);
                    chunk = get(read, oid, offset);
                    write.setLong(1, oid);
                    write.setLong(2, offset);
                    write.setBytes(3, chunk);
                    write.execute();
                    if (!Arrays.equals(chunk, get(verify, oid, offset))) {
                        throw SqlErrors.of(
                                ErrorCode.DATA_EXCEPTION, "large object " + oid + " differs from the source");
                    }
                    offset += chunk.length;
                    if ((batchBytes += chunk.length + OBJECT_BYTES) >= BATCH_BYTES) {
                        target.commit();
                        batchBytes = 0;
                    }
                } while (chunk.length == CHUNK_BYTES);
            }
        }
        target.setAutoCommit(true);
        return count;
    }

    private static byte[] get(PreparedStatement statement, long oid, long offset) throws SQLException {
        statement.setLong(1, oid);
        statement.setLong(2, offset);
        try (ResultSet row = statement.executeQuery()) {
            row.next();
            return row.getBytes(1);
        }
    }
}
