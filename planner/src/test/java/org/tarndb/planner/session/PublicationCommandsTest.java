package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Tests the catalog changes of CREATE, ALTER and DROP PUBLICATION. The snapshots module tests the runs. */
class PublicationCommandsTest {
    private final InMemoryDatabase db = new InMemoryDatabase();
    private final Client client = db.connect();
    private String uri = "";

    @BeforeEach
    void create(TestInfo test) {
        uri = "memory:publications/" + test.getTestMethod().orElseThrow().getName();
        client.run("CREATE TABLE t (id INT PRIMARY KEY)");
        client.run("INSERT INTO t VALUES (1), (2)");
    }

    @AfterEach
    void close() {
        client.close();
        db.close();
    }

    private PublicationDef publication() {
        PublicationDef publication =
                db.database().confirmedVersion().catalog().publications().get("p");
        assertNotNull(publication);
        return publication;
    }

    private void createPublication(String options) {
        client.run("CREATE PUBLICATION p FOR TABLE t TO '" + uri + "' " + options);
    }

    @Test
    void pausesResumesAndChangesOptions() {
        createPublication("EVERY INTERVAL '1' HOUR");
        client.run("ALTER PUBLICATION p PAUSE");
        assertTrue(publication().paused());
        client.run("ALTER PUBLICATION p RESUME");
        client.run(
                "ALTER PUBLICATION p SET (every = INTERVAL '2' HOUR, retain_versions = 5, retain_age = INTERVAL '1' DAY)");
        assertEquals(7_200_000, publication().everyMillis());
        assertEquals(5, publication().keepVersions());
        assertEquals(86_400_000, publication().keepMillis());
        client.run("ALTER PUBLICATION p SET (every = DEFAULT, retain_versions = DEFAULT, retain_age = DEFAULT)");
        assertEquals(
                List.of(3_600_000L, 0L, 0L),
                List.of(
                        publication().everyMillis(),
                        (long) publication().keepVersions(),
                        publication().keepMillis()));
    }

    @Test
    void rejectsRetentionIfFormatCannotExpire() {
        MemorySnapshots.at(uri).isExpirable = false;
        String create = "CREATE PUBLICATION p FOR TABLE t TO '" + uri + "' ";
        client.fails(ErrorCode.FEATURE_NOT_SUPPORTED, create + "RETAIN 3 VERSIONS");
        client.fails(ErrorCode.FEATURE_NOT_SUPPORTED, create + "RETAIN INTERVAL '7' DAY");
        createPublication("");
        client.fails(ErrorCode.FEATURE_NOT_SUPPORTED, "ALTER PUBLICATION p SET (retain_versions = 5)");
        client.fails(ErrorCode.FEATURE_NOT_SUPPORTED, "ALTER PUBLICATION p SET (retain_age = INTERVAL '1' DAY)");
        client.run("ALTER PUBLICATION p SET (every = INTERVAL '2' HOUR, retain_age = DEFAULT)");
        assertEquals(7_200_000, publication().everyMillis());
    }

    @Test
    void dropIsTransactional() {
        createPublication("");
        client.run("BEGIN");
        client.run("DROP PUBLICATION p");
        client.run("ROLLBACK");
        assertNotNull(publication());
        client.run("DROP PUBLICATION p");
        assertTrue(db.database().confirmedVersion().catalog().publications().isEmpty());
        client.run("DROP PUBLICATION IF EXISTS p");
        client.fails(ErrorCode.UNDEFINED_OBJECT, "DROP PUBLICATION p");
    }

    @Test
    void forceDropsWhenManifestStoreIsUnavailable() {
        createPublication("");
        MemorySnapshots.at(uri).failure = new TarnException(ErrorCode.MANIFEST_STORE_FAILED, "no response");
        TarnException e = client.fails(ErrorCode.MANIFEST_STORE_FAILED, "DROP PUBLICATION p");
        assertTrue(String.valueOf(e.getMessage()).contains("DROP PUBLICATION p FORCE"), e.getMessage());
        assertNotNull(publication());
        client.run("DROP PUBLICATION p FORCE");
        assertTrue(db.database().confirmedVersion().catalog().publications().isEmpty());
    }

    @Test
    void droppingPublishedTableRequiresCascade() {
        createPublication("");
        client.fails(ErrorCode.DEPENDENT_OBJECTS, "DROP TABLE t");
        client.run("DROP TABLE t CASCADE");
        assertTrue(db.database().confirmedVersion().catalog().publications().isEmpty());
    }

    @Test
    void rejectsInvalidStatements() {
        createPublication("");
        client.fails(ErrorCode.DUPLICATE_OBJECT, "CREATE PUBLICATION p FOR TABLE t TO 'memory:x'");
        client.run("CREATE PUBLICATION IF NOT EXISTS p FOR TABLE t TO 'memory:x'");
        assertEquals(uri, publication().location());
        client.fails(ErrorCode.UNDEFINED_TABLE, "CREATE PUBLICATION q FOR TABLE nowhere TO 'memory:x'");
        client.fails(
                ErrorCode.INVALID_PARAMETER_VALUE,
                "CREATE PUBLICATION q FOR TABLE t TO 'memory:x' EVERY INTERVAL '0' SECOND");
        client.fails(
                ErrorCode.INVALID_PARAMETER_VALUE,
                "CREATE PUBLICATION q FOR TABLE t TO 'memory:x' EVERY INTERVAL '1' MONTH");
        client.fails(ErrorCode.INVALID_PARAMETER_VALUE, "ALTER PUBLICATION p SET (nothing = 1)");
        client.fails(ErrorCode.UNDEFINED_OBJECT, "ALTER PUBLICATION q PAUSE");
    }
}
