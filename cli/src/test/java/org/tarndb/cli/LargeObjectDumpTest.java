package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.cli.support.Commands;

class LargeObjectDumpTest {
    private static final String STATE = """
            SELECT oid, lomowner::regrole, lomacl, obj_description(oid, 'pg_largeobject'),
                lo_lseek64(lo_open(oid, 262144), 0, 2), md5(lo_get(oid, 0, 1000000)), lo_get(oid, 5000000000, 9)
            FROM pg_largeobject_metadata ORDER BY oid;
            TABLE sizes;""";

    private static String dump(String... args) {
        StringWriter out = new StringWriter();
        assertEquals(0, Commands.create(new DumpCommand(out)).execute(args));
        return out.toString();
    }

    @Test
    void restoresContentsOwnersPrivilegesAndComments(@TempDir Path directory) {
        String source = directory.resolve("source").toString();
        String copy = directory.resolve("copy").toString();
        ShellRun.output("""
                CREATE ROLE "An Owner"; CREATE ROLE reader;
                SELECT lo_create(1), lo_from_bytea(2, convert_to(repeat('large ', 50000), 'UTF8'));
                SELECT lo_put(lo_create(3), 5000000000, 'sparse'), lo_truncate(lo_open(lo_create(4), 131072), 4096);
                ALTER LARGE OBJECT 2 OWNER TO "An Owner";
                GRANT SELECT ON LARGE OBJECT 2, 3 TO reader WITH GRANT OPTION;
                GRANT UPDATE ON LARGE OBJECT 2 TO PUBLIC;
                REVOKE UPDATE ON LARGE OBJECT 2 FROM "An Owner";
                COMMENT ON LARGE OBJECT 1 IS 'it''s $lo$ \\';
                CREATE MATERIALIZED VIEW sizes AS SELECT length(lo_get(2));""", source);
        ShellRun.output(dump(source), copy);
        assertEquals(ShellRun.output(STATE, source), ShellRun.output(STATE, copy));
        assertFalse(dump("--schema-only", source).matches("(?s).*(lo_create|pg_toast).*"));
    }
}
