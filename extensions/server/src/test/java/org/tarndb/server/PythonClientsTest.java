package org.tarndb.server;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.testkit.ExternalPrograms;

/** Runs Python libraries on Tarn and on PostgreSQL, and compares their output. */
class PythonClientsTest extends ProgramComparison {
    @Test
    @Tag("interop")
    void alembicMigratesAndReflects() throws IOException, SQLException {
        compare(
                "alembic",
                "SUPERUSER",
                target -> ExternalPrograms.run("clients-python", "src/test/python/alembic_client.py", target.address()),
                "    pass");
    }

    @Test
    @Tag("interop")
    void asyncpgIntrospectsTypesAndRunsStatements() throws IOException, SQLException {
        compare(
                "asyncpg",
                "SUPERUSER",
                target -> ExternalPrograms.run("clients-python", "src/test/python/asyncpg_client.py", target.address()),
                "unlocked True");
    }

    @Test
    @Tag("application")
    void sqlAlchemyPassesItsComplianceSuite() throws IOException, SQLException {
        compare(
                "sqlalchemy",
                "SUPERUSER",
                target -> ExternalPrograms.run(
                        ExternalPrograms.command(
                                "sqlalchemy-python", "-B", "src/test/python/sqlalchemy_suite/run.py", target.address()),
                        Duration.ofMinutes(10)),
                "failed: 0");
    }
}
