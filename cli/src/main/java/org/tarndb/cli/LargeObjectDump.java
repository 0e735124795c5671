package org.tarndb.cli;

import java.io.IOException;
import java.io.Writer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;

/**
 * The part of a dump that restores large objects. It groups its statements into DO blocks, so that loading needs neither
 * a commit for each object nor the memory for a whole one.
 */
final class LargeObjectDump {
    /** The statement that marks the place of the large objects in {@code SHOW CREATE DATABASE}. */
    static final String MARKER = "COPY pg_catalog.pg_largeobject FROM stdin;";

    private static final int BLOCK_CHARS = 1 << 18;
    private static final int PAGE_BYTES = 2048;

    /** The queries whose rows are statements. The recursion puts each privilege after its grant option. */
    private static final String[] ATTRIBUTES = {"""
        SELECT format('ALTER LARGE OBJECT %s OWNER TO %I', oid, pg_get_userbyid(lomowner))
        FROM pg_largeobject_metadata WHERE lomowner <> 10 ORDER BY oid""", """
        SELECT format('REVOKE ALL ON LARGE OBJECT %s FROM %I', oid, pg_get_userbyid(lomowner))
        FROM pg_largeobject_metadata WHERE lomacl IS NOT NULL ORDER BY oid""", """
        WITH RECURSIVE entry AS (SELECT oid, lomowner, a.* FROM pg_largeobject_metadata, aclexplode(lomacl) a),
        chain AS (
            SELECT * FROM entry WHERE grantor = lomowner
            UNION SELECT e.* FROM chain c JOIN entry e ON c.is_grantable
                AND e.oid = c.oid AND e.grantor = c.grantee AND e.privilege_type = c.privilege_type)
        SELECT format(CASE grantor WHEN lomowner THEN '%2$s' ELSE 'BEGIN SET ROLE %1$I; %2$s; RESET ROLE;'
                || ' EXCEPTION WHEN insufficient_privilege OR invalid_grant_operation THEN'
                || ' RAISE WARNING ''the owner grants a privilege on a large object: %%'', sqlerrm; %2$s; END' END,
            pg_get_userbyid(grantor), format('GRANT %s ON LARGE OBJECT %s TO %s%s', privilege_type, oid,
            CASE grantee WHEN 0 THEN 'PUBLIC' ELSE quote_ident(pg_get_userbyid(grantee)) END,
            CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END))
        FROM chain""", """
        SELECT format('COMMENT ON LARGE OBJECT %s IS %L', objoid, description)
        FROM pg_description WHERE classoid = 'pg_largeobject'::regclass ORDER BY objoid"""};

    private final Writer out;
    private final StringBuilder block = new StringBuilder();

    LargeObjectDump(Writer out) {
        this.out = out;
    }

    void write(Connection connection) throws SQLException, IOException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET LOCAL search_path = pg_catalog, pg_temp");
            addAll(
                    statement,
                    "SELECT 'PERFORM pg_catalog.lo_create(' || oid || ')' FROM pg_largeobject_metadata ORDER BY oid");
            addPages(statement);
            for (String query : ATTRIBUTES) {
                addAll(statement, query);
            }
            flush();
        }
    }

    private void addPages(Statement statement) throws SQLException, IOException {
        try (ResultSet pages = statement.executeQuery("SELECT loid, pageno, data FROM pg_largeobject ORDER BY 1, 2")) {
            while (pages.next()) {
                long oid = pages.getLong(1);
                long offset = pages.getLong(2) * PAGE_BYTES;
                byte[] data = pages.getBytes(3);
                if (data.length > 0) {
                    add("PERFORM pg_catalog.lo_put(" + oid + ", " + offset + ", '\\x"
                            + HexFormat.of().formatHex(data) + "')");
                } else { // Only truncation leaves an empty page, and it may have extended the object.
                    add("DECLARE d integer := pg_catalog.lo_open(" + oid + ", 131072); BEGIN PERFORM"
                            + " pg_catalog.lo_truncate64(d, " + offset + "), pg_catalog.lo_close(d); END");
                }
            }
        }
    }

    private void addAll(Statement statement, String query) throws SQLException, IOException {
        try (ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                add(rows.getString(1));
            }
        }
    }

    private void add(String sql) throws IOException {
        block.append(sql).append(";\n");
        if (block.length() >= BLOCK_CHARS) {
            flush();
        }
    }

    private void flush() throws IOException {
        if (!block.isEmpty()) {
            String tag = "$lo";
            while (block.indexOf(tag) >= 0) {
                tag += "x";
            }
            out.write("DO " + tag + "$BEGIN\n" + block + "END" + tag + "$;\n\n");
            block.setLength(0);
        }
    }
}
