package org.tarndb.flyway;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.flywaydb.core.internal.database.base.Schema;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;

/** A schema that Flyway manages. */
final class TarnSchema extends Schema<TarnDatabase, TarnTable> {
    private static final String PARTITIONED_TABLE = "PARTITIONED TABLE";

    TarnSchema(JdbcTemplate jdbcTemplate, TarnDatabase database, String name) {
        super(jdbcTemplate, database, name);
    }

    @Override
    protected boolean doExists() throws SQLException {
        try (ResultSet schemas = database.getJdbcMetaData().getSchemas(null, pattern())) {
            return schemas.next();
        }
    }

    @Override
    protected boolean doEmpty() throws SQLException {
        return objects("TABLE", PARTITIONED_TABLE, "VIEW", "MATERIALIZED VIEW", "SEQUENCE")
                .isEmpty();
    }

    @Override
    protected void doCreate() throws SQLException {
        jdbcTemplate.execute("CREATE SCHEMA IF NOT EXISTS " + this);
    }

    @Override
    protected void doDrop() throws SQLException {
        jdbcTemplate.execute("DROP SCHEMA " + this + " CASCADE");
    }

    @Override
    protected void doClean() throws SQLException {
        drop("TABLE", objects(PARTITIONED_TABLE));
        for (String kind : List.of("MATERIALIZED VIEW", "VIEW", "TABLE", "SEQUENCE")) {
            drop(kind, objects(kind));
        }
        // Types precede routines, because a range type owns its constructors.
        drop(
                "TYPE",
                jdbcTemplate.queryForStringList(
                        "SELECT typname FROM pg_type JOIN pg_namespace n ON n.oid = typnamespace"
                                + " WHERE typtype IN ('c', 'd', 'e', 'r') AND nspname = ?",
                        name));
        for (String routine : jdbcTemplate.queryForStringList(
                "SELECT p.oid::regprocedure::text FROM pg_proc p JOIN pg_namespace n ON n.oid = pronamespace"
                        + " WHERE nspname = ?",
                name)) {
            jdbcTemplate.execute("DROP ROUTINE IF EXISTS " + routine + " CASCADE");
        }
        drop(
                "COLLATION",
                jdbcTemplate.queryForStringList(
                        "SELECT collname FROM pg_collation JOIN pg_namespace n ON n.oid = collnamespace"
                                + " WHERE nspname = ?",
                        name));
    }

    private void drop(String kind, List<String> objects) throws SQLException {
        for (String object : objects) {
            jdbcTemplate.execute("DROP " + kind + " IF EXISTS " + database.quote(name, object) + " CASCADE");
        }
    }

    @Override
    protected TarnTable[] doAllTables() throws SQLException {
        return objects("TABLE", PARTITIONED_TABLE).stream().map(this::getTable).toArray(TarnTable[]::new);
    }

    @Override
    public TarnTable getTable(String tableName) {
        return new TarnTable(jdbcTemplate, database, this, tableName);
    }

    /** Returns the names of the objects that have one of the JDBC table types. */
    List<String> objects(String... types) throws SQLException {
        List<String> names = new ArrayList<>();
        try (ResultSet tables = database.getJdbcMetaData().getTables(null, pattern(), null, types)) {
            while (tables.next()) {
                names.add(tables.getString("TABLE_NAME"));
            }
        }
        return names;
    }

    private String pattern() {
        return name.replaceAll("[_%\\\\]", "\\\\$0");
    }
}
