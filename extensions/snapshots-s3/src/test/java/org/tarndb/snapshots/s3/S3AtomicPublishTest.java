package org.tarndb.snapshots.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tarndb.snapshots.testkit.FaultyStores;
import org.tarndb.snapshots.testkit.ScriptedFaults;
import org.tarndb.snapshots.testkit.SimulatedCrash;
import org.tarndb.snapshots.testkit.StoreCall;
import org.tarndb.snapshots.testkit.StoreCall.Operation;
import org.tarndb.snapshots.testkit.StoreFaults;
import org.tarndb.storage.testkit.Sweep;

/** Tests that publishing two tables to S3 is atomic when the publisher fails at any metadata write. */
@Tag("interop")
class S3AtomicPublishTest {
    private enum Fault {
        CRASH,
        LOST_ANSWER
    }

    /**
     * Five writes per table (stage, finalize, update the row, delete the staged copy, write the hint) and one claim.
     */
    private static final int METADATA_WRITES = 11;

    /** Injects a fault at the n-th write of a manifest, manifest store row or version hint. */
    private static final class FaultAtWrite implements StoreFaults {
        private final Fault fault;
        private final int failingWriteIndex;
        private final List<StoreCall> metadataWrites = new ArrayList<>();
        private final ScriptedFaults faults = new ScriptedFaults();

        FaultAtWrite(Fault fault, int failingWriteIndex) {
            this.fault = fault;
            this.failingWriteIndex = failingWriteIndex;
        }

        @Override
        public void before(StoreCall call) throws IOException {
            if (isMetadataWrite(call)) {
                metadataWrites.add(call);
                if (metadataWrites.size() - 1 == failingWriteIndex) {
                    inject();
                }
            }
            faults.before(call);
        }

        private void inject() {
            if (fault == Fault.CRASH) {
                faults.crashAt(0, false);
            } else {
                faults.loseResponseAt(0);
            }
        }

        private static boolean isMetadataWrite(StoreCall call) {
            return call.operation().isWrite()
                    && (call.operation() == Operation.ROW_ADD
                            || call.operation() == Operation.ROW_REPLACE
                            || call.target().matches(".*(metadata\\.json|version-hint).*"));
        }

        @Override
        public void after(StoreCall call) throws IOException {
            faults.after(call);
        }
    }

    @AfterEach
    void clearFaults() {
        FaultyStores.use(new ScriptedFaults());
    }

    @ParameterizedTest
    @EnumSource(names = "POSTGRESQL")
    void readerSeesBothTablesOrNeither(ManifestDatabase manifests) throws SQLException {
        try (S3SqlClient sql = new S3SqlClient(manifests.option())) {
            sql.run("CREATE TABLE t (x INT)", "CREATE TABLE u (x INT)");
            sql.run("INSERT INTO t VALUES (0)", "INSERT INTO u VALUES (0)");
            int round = 0;
            FaultAtWrite never = new FaultAtWrite(Fault.CRASH, METADATA_WRITES);
            assertTrue(publish(sql, ++round, never));
            assertEquals(METADATA_WRITES, never.metadataWrites.size(), never.metadataWrites::toString);
            assertEquals(round, publishedValue(sql, "without faults"));
            int stride = Sweep.nightlyStride(2);
            for (int failingWriteIndex = 0; failingWriteIndex < METADATA_WRITES; failingWriteIndex += stride) {
                for (Fault fault : Fault.values()) {
                    runOnce(sql, ++round, new FaultAtWrite(fault, failingWriteIndex));
                }
            }
        }
    }

    private static void runOnce(S3SqlClient sql, int round, FaultAtWrite faults) throws SQLException {
        boolean succeeded = publish(sql, round, faults);
        String id = faults.fault + " at " + faults.metadataWrites.get(faults.failingWriteIndex);
        int publishedValue = publishedValue(sql, id);
        assertTrue(
                publishedValue == round || (publishedValue == round - 1 && !succeeded),
                id + ": sees " + publishedValue + " of " + round);
        sql.run("PUBLISH TABLE t, u TO '" + sql.uri("") + "'" + sql.with());
        assertEquals(round, publishedValue(sql, id), id);
    }

    /** Updates and publishes both tables, and returns whether the statement succeeded. */
    private static boolean publish(S3SqlClient sql, int round, StoreFaults faults) throws SQLException {
        sql.run("UPDATE t SET x = " + round, "UPDATE u SET x = " + round);
        FaultyStores.use(faults);
        return tryToPublish(sql);
    }

    private static boolean tryToPublish(S3SqlClient sql) throws SQLException {
        try (Connection other = sql.newConnection();
                Statement statement = other.createStatement()) {
            statement.execute("PUBLISH TABLE t, u TO 'faulty-" + sql.uri("") + "'" + sql.with("s3", "faulty"));
            return true;
        } catch (SimulatedCrash e) {
            return false;
        } catch (SQLException e) {
            assertTrue(List.of("58030", "08007").contains(String.valueOf(e.getSQLState())), e.toString());
            return false;
        }
    }

    /** Asserts that the latest versions of both tables agree, and returns their value. */
    private static int publishedValue(S3SqlClient sql, String id) throws SQLException {
        assertEquals(publications(sql, "t"), publications(sql, "u"), id);
        List<String> rows = sql.query("SELECT x FROM " + sql.snapshot("t", ""));
        assertEquals(rows, sql.query("SELECT x FROM " + sql.snapshot("u", "")), id);
        assertEquals(1, rows.size(), id);
        return Integer.parseInt(rows.get(0));
    }

    /** Returns the CSN and publication ID of each version. */
    private static List<String> publications(S3SqlClient sql, String table) throws SQLException {
        List<String> publications = new ArrayList<>();
        for (String row : sql.query("SHOW SNAPSHOTS FROM '" + sql.uri(table) + "'" + sql.with())) {
            String[] columns = row.split("\\|");
            publications.add(columns[2] + "|" + columns[3]);
        }
        return publications;
    }
}
