package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.parser.script.ScriptSplitter;
import org.tarndb.parser.script.ScriptStatement;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.PostgresServer;

/** Creates the same schema in Tarn and in PostgreSQL, and compares their catalogs and the output of pg_dump. */
@Tag("interop")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CatalogComparisonTest {
    private static final String RELATIONS = """
            SELECT nspname || '.' || relname FROM pg_class JOIN pg_namespace n ON n.oid = relnamespace
            WHERE nspname IN ('pg_catalog', 'information_schema') AND relkind IN ('r', 'v') ORDER BY 1""";

    /** A name for each OID, because the servers assign different ones. */
    private static final String NAMES = """
            SELECT oid, relname::text FROM pg_class UNION ALL SELECT oid, 'type ' || typname FROM pg_type
            UNION ALL SELECT oid, proname FROM pg_proc WHERE oid > 16383 UNION ALL SELECT oid, nspname FROM pg_namespace
            UNION ALL SELECT oid, rolname FROM pg_roles UNION ALL SELECT oid, 'constraint ' || conname FROM pg_constraint
            UNION ALL SELECT oid, polname FROM pg_policy
            UNION ALL SELECT oid, tgname FROM pg_trigger UNION ALL SELECT oid, enumlabel FROM pg_enum
            UNION ALL SELECT oid, opcname FROM pg_opclass UNION ALL SELECT oid, lanname FROM pg_language
            UNION ALL SELECT oid, extname FROM pg_extension UNION ALL SELECT oid, oid::regoperator::text FROM pg_operator
            UNION ALL SELECT oid, datname FROM pg_database WHERE datname = current_database()
            UNION ALL SELECT oid, 'rule ' || ev_class::regclass FROM pg_rewrite
            UNION ALL SELECT oid, 'default ' || adrelid::regclass || adnum FROM pg_attrdef""";

    /** The columns that describe PostgreSQL's storage, statistics, parse trees or implementation of operators. */
    private static final Pattern IGNORED = Pattern.compile(
            "rel(filenode|pages|tuples|all(visible|frozen)|toastrelid|frozenxid|minmxid)|ev_(qual|action)|(rol)?passw(or)?d");

    /** The known differences: redundant dependencies, and repeated rows for the foreign keys of partitions. */
    private static final Pattern KNOWN = Pattern.compile(
            "information_schema.(constraint_table_usage|referential_constraints): .*sale_region_fkey|"
                    + "pg_catalog.pg_depend: pg_(attrdef.*type small|type.type small.*positive|class.computed.0.pg_class.parent.1)");

    /** The relations that PostgreSQL fills with descriptions of its implementation, and that are empty in Tarn. */
    private static final Pattern INTERNAL =
            Pattern.compile(".*\\.(sql_(features|parts)|pg_(amop|amproc|aios|backend_memory_contexts|config|conversion"
                    + "|file_settings|hba_file_rules|init_privs|rules|shmem_allocations(_numa)?|stat_(io|slru)|statistic|stats|ts_template"
                    + "|stat(io)?_(xact_)?sys_(tables|indexes)))");

    private static final List<String> DEFINITIONS = List.of(
            "SELECT pg_get_expr(adbin, adrelid, $1) FROM pg_attrdef",
            "SELECT pg_get_constraintdef(oid, $1), pg_get_expr(conbin, conrelid, $1) FROM pg_constraint WHERE oid > 16383",
            "SELECT pg_get_indexdef(indexrelid, 0, $1), pg_get_indexdef(indexrelid, 1, $1), pg_get_expr(indexprs, indrelid, $1),"
                    + " pg_get_expr(indpred, indrelid, $1) FROM pg_index WHERE indexrelid > 16383 AND indrelid::regclass::text !~ 'toast'",
            "SELECT pg_get_viewdef(oid, $1) FROM pg_class WHERE oid > 16383 AND relkind IN ('v', 'm')",
            "SELECT pg_get_triggerdef(oid, $1) FROM pg_trigger WHERE NOT tgisinternal",
            "SELECT pg_get_expr(polqual, polrelid, $1), pg_get_expr(polwithcheck, polrelid, $1) FROM pg_policy",
            "SELECT pg_get_functiondef(oid) FROM pg_proc WHERE oid > 16383 AND prokind <> 'a'"
                    + " AND oid NOT IN (SELECT objid FROM pg_depend WHERE deptype = 'e')");

    private TestServer server;
    private Connection tarn;
    private Connection postgres;
    private final Map<Connection, Map<String, List<String>>> added = new HashMap<>();

    @BeforeAll
    void createSchemas() throws IOException, SQLException {
        server = new TestServer();
        tarn = server.connect("preferQueryMode=simple");
        postgres = DriverManager.getConnection(createDatabase("features") + "&preferQueryMode=simple");
        List<String> relations = rows(postgres, RELATIONS, Map.of());
        for (Connection connection : List.of(tarn, postgres)) {
            Map<String, List<String>> before = contents(connection, relations);
            for (ScriptStatement statement :
                    ScriptSplitter.split(Files.readString(Path.of("src/test/resources/catalog/features.sql")))) {
                TestServer.run(connection, statement.text());
            }
            Map<String, List<String>> after = contents(connection, relations);
            after.forEach((relation, rows) -> rows.removeAll(new HashSet<>(before.get(relation))));
            after.forEach((relation, rows) ->
                    rows.removeIf(row -> KNOWN.matcher(relation + ": " + row).lookingAt()));
            added.put(connection, after);
            // The members of extensions differ, so only definitions and dumps cover them.
            TestServer.run(connection, Files.readString(Path.of("src/test/resources/catalog/extensions.sql")));
        }
    }

    @AfterAll
    void stop() throws SQLException {
        tarn.close();
        postgres.close();
        server.close();
    }

    private static String createDatabase(String name) throws SQLException {
        try (Connection connection = DriverManager.getConnection(PostgresServer.url())) {
            TestServer.run(connection, "CREATE DATABASE " + name);
        }
        return urlOf(name);
    }

    private static String urlOf(String database) {
        return PostgresServer.url().replace("/postgres?", "/" + database + "?");
    }

    private static Map<String, List<String>> contents(Connection connection, List<String> relations)
            throws SQLException {
        Map<String, String> names = new HashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(NAMES)) {
            while (rows.next()) {
                names.put(rows.getString(1), rows.getString(2));
            }
        }
        Map<String, List<String>> contents = new TreeMap<>();
        for (String relation : relations) {
            if (INTERNAL.matcher(relation).matches()) {
                contents.put(relation, new ArrayList<>());
                continue;
            }
            boolean statistics =
                    relation.matches(".*pg_(stat(io)?_.*|timezone_.*|settings|locks|cursors|prepared_statements)");
            String columns = !statistics
                    ? "*"
                    : relation.endsWith("_tables")
                            ? "relid, schemaname, relname"
                            : relation.endsWith("_indexes") ? "indexrelid, relname" : "1";
            contents.put(relation, rows(connection, "SELECT " + columns + " FROM " + relation, names));
        }
        return contents;
    }

    private static List<String> rows(Connection connection, String query, Map<String, String> names)
            throws SQLException {
        List<String> lines = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            ResultSetMetaData columns = rows.getMetaData();
            while (rows.next()) {
                StringJoiner line = new StringJoiner("|");
                for (int i = 1; i <= columns.getColumnCount(); i++) {
                    String value = rows.getString(i);
                    if (value != null && columns.getColumnTypeName(i).matches("_?oid(vector)?")) {
                        value = Pattern.compile("\\d+")
                                .matcher(value)
                                .replaceAll(
                                        oid -> Matcher.quoteReplacement(names.getOrDefault(oid.group(), oid.group())));
                    }
                    line.add(
                            IGNORED.matcher(columns.getColumnLabel(i)).matches() || value == null
                                    ? ""
                                    : columns.getColumnTypeName(i).equals("pg_node_tree") ? "tree" : value);
                }
                lines.add(normalize(line.toString()));
            }
        }
        lines.removeIf(line -> line.contains("pg_toast"));
        return lines;
    }

    /** Replaces the names of the user and the database, and the OIDs in generated names. */
    private static String normalize(String text) {
        return text.replaceAll("\\b(postgres|features)\\b", "tarn").replaceAll("_\\d{5,}\\b", "_OID");
    }

    private static String differences(String title, List<String> expected, List<String> actual) {
        List<String> extra = new ArrayList<>(actual);
        List<String> missing = new ArrayList<>(expected);
        missing.removeIf(extra::remove);
        return Stream.concat(
                        missing.stream().map(line -> line + " <- PostgreSQL"),
                        extra.stream().map(line -> line + " <- Tarn"))
                .sorted()
                .map(line -> title + ": " + line + "\n")
                .collect(Collectors.joining());
    }

    private String compare(String title, String query) throws SQLException {
        return differences(title, rows(postgres, query, Map.of()), rows(tarn, query, Map.of()));
    }

    @Test
    void relationsHaveSameColumns() throws SQLException {
        StringBuilder report = new StringBuilder();
        for (String relation : added.get(tarn).keySet()) {
            report.append(compare(relation, """
                    SELECT attnum, attname, coalesce(nullif(typbasetype, 0), atttypid)::regtype, attcollation, attalign, attstorage
                    FROM pg_attribute JOIN pg_type t ON t.oid = atttypid
                    WHERE attrelid = '%s'::regclass""".formatted(relation)));
        }
        assertEquals("", report.toString());
    }

    @Test
    void relationsWithRowsInPostgresHaveRows() throws SQLException {
        StringBuilder report = new StringBuilder();
        for (String relation : added.get(tarn).keySet()) {
            String query = "SELECT 1 FROM " + relation + " LIMIT 1";
            // Only PostgreSQL lists the locks and the portal of the query itself, and details of built-in objects.
            if (rows(tarn, query, Map.of()).isEmpty()
                    && !INTERNAL.matcher(relation).matches()
                    && !relation.matches(".*(pg_(locks|cursors|shdescription)|routine_routine_usage)")) {
                report.append(compare(relation, query));
            }
        }
        assertEquals("", report.toString());
    }

    @Test
    void builtInTypesHaveSameProperties() throws SQLException {
        String oids = String.join(
                ",",
                rows(
                        tarn,
                        "SELECT oid::int FROM pg_type WHERE oid < 10000 AND typtype <> 'p' AND typname !~ 'vector|record'",
                        Map.of()));
        assertEquals("", compare("pg_type", """
                SELECT oid, typname, typlen, typbyval, typtype, typcategory, typispreferred, typelem, typarray, typinput,
                    typoutput, typreceive, typalign, typstorage, typcollation, format_type(oid, NULL)
                FROM pg_type WHERE oid IN (%s)""".formatted(oids)));
    }

    @Test
    void relationsHaveSameRows() {
        assertEquals(
                "",
                added.get(tarn).keySet().stream()
                        .map(name -> differences(
                                name,
                                added.get(postgres).get(name),
                                added.get(tarn).get(name)))
                        .collect(Collectors.joining()));
    }

    @ParameterizedTest
    @CsvSource({"false, public, off", "true, public, off", "false, '', off", "true, public, on"})
    void definitionsHaveSameText(boolean pretty, String path, String quoteAll) throws SQLException {
        StringBuilder report = new StringBuilder();
        for (Connection connection : List.of(tarn, postgres)) {
            TestServer.run(connection, "SET search_path = '" + path + "'; SET quote_all_identifiers = " + quoteAll);
        }
        for (String query : DEFINITIONS) {
            report.append(compare("", query.replace("$1", Boolean.toString(pretty))));
        }
        for (Connection connection : List.of(tarn, postgres)) {
            TestServer.run(connection, "RESET search_path; RESET quote_all_identifiers");
        }
        assertEquals("", report.toString());
    }

    /**
     * The restored database must dump like the original in Tarn, and like one that PostgreSQL restored from its own
     * dump.
     */
    @ParameterizedTest
    @ValueSource(strings = {"plain", "custom", "directory"})
    void dumpRestoresIntoPostgres(String format, @TempDir Path directory) throws IOException, SQLException {
        String url = server.url("user=tarn&password=" + TestServer.PASSWORD.replace(" ", "%20"));
        assertEquals("", differences("dump", dump(urlOf("features")), dump(url)));
        String quoted = "--quote-all-identifiers";
        assertEquals("", differences("quoted", dump(urlOf("features"), quoted), dump(url, quoted)));
        assertEquals(
                "",
                differences(
                        "restored",
                        dump(restore(urlOf("features"), "control_" + format, format, directory)),
                        dump(restore(url, "restored_" + format, format, directory))));
    }

    @Test
    void dumpAppliesPoliciesOrFails() throws IOException, SQLException {
        for (String url : List.of(
                urlOf("features"), server.url("user=tarn&password=" + TestServer.PASSWORD.replace(" ", "%20")))) {
            try (Connection connection = DriverManager.getConnection(url)) {
                TestServer.run(connection, """
           CREATE SCHEMA hiding; CREATE TABLE hiding.t AS VALUES ('shown'), ('hidden');
           ALTER TABLE hiding.t ENABLE ROW LEVEL SECURITY; CREATE POLICY p ON hiding.t USING (column1 = 'shown')""");
                try {
                    String role = "--role=pg_read_all_data";
                    String error = assertThrows(IOException.class, () -> dump(url, "--schema=hiding", role))
                            .getMessage();
                    assertTrue(error.contains("would be affected by row-level security"), error);
                    List<String> lines = dump(url, "--schema=hiding", role, "--enable-row-security");
                    assertTrue(lines.contains("shown") && !lines.contains("hidden"), lines::toString);
                } finally {
                    TestServer.run(connection, "DROP SCHEMA hiding CASCADE");
                }
            }
        }
    }

    /** The type is temporary, because the other tests would find that its constructors are written in SQL. */
    @Test
    void dumpsRangeType() throws IOException, SQLException {
        List<List<String>> dumps = new ArrayList<>();
        for (String url : List.of(
                urlOf("features"), server.url("user=tarn&password=" + TestServer.PASSWORD.replace(" ", "%20")))) {
            try (Connection connection = DriverManager.getConnection(url)) {
                TestServer.run(connection, """
        CREATE SCHEMA ranges; CREATE TYPE ranges.timerange AS RANGE (subtype = time);
        CREATE TABLE ranges.t AS SELECT ranges.timemultirange(ranges.timerange('8:00', '9:00'))""");
                try {
                    dumps.add(dump(url, "--schema=ranges"));
                } finally {
                    TestServer.run(connection, "DROP SCHEMA ranges CASCADE");
                }
            }
        }
        assertEquals("", differences("range", dumps.get(0), dumps.get(1)));
    }

    private static String restore(String source, String database, String format, Path directory)
            throws IOException, SQLException {
        String file = directory.resolve(database).toString();
        String target = createDatabase(database);
        ExternalPrograms.run(
                "pg_dump",
                "--no-owner",
                "--format=" + format,
                "--jobs=" + (format.equals("directory") ? 3 : 1),
                "--file=" + file,
                address(source));
        if (format.equals("plain")) {
            ExternalPrograms.run("psql", "-Xq", "-v", "ON_ERROR_STOP=1", "-f", file, address(target));
        } else {
            ExternalPrograms.run("pg_restore", "--no-owner", "--exit-on-error", "-d", address(target), file);
        }
        return target;
    }

    private static List<String> dump(String url, String... options) throws IOException {
        String[] arguments = Stream.concat(Stream.of(options), Stream.of("--restrict-key=key", address(url)))
                .toArray(String[]::new);
        return ExternalPrograms.run("pg_dump", arguments).stream()
                .filter(line -> !line.startsWith("--") && !line.startsWith("COMMENT ON EXTENSION") && !line.isEmpty())
                .map(CatalogComparisonTest::normalize)
                .toList();
    }

    private static String address(String url) {
        return url.substring("jdbc:".length());
    }
}
