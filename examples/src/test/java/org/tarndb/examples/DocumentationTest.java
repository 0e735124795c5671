package org.tarndb.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the examples in the Markdown files. {@code packaging/site/build} checks their links. */
class DocumentationTest {
    /** The repository root. Tests run in their module's directory. */
    private static final Path ROOT = Path.of("..");

    /** Returns the README's fenced code blocks in one language. */
    static List<String> readmeBlocks(String language) throws IOException {
        return blocks("README.md", language);
    }

    static List<String> blocks(String page, String language) throws IOException {
        return Pattern.compile("```" + language + "\\R(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(ROOT.resolve(page)))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void ciRunsReadmeTestCommand() throws IOException {
        Path script = ROOT.resolve(".ci/run");
        assertTrue(readmeBlocks("sh").stream()
                .flatMap(String::lines)
                .anyMatch(line -> line.matches("mvn verify( +#.*)?")));
        assertTrue(Files.readAllLines(script).contains("mvn verify -Pstrict"));
        assertTrue(Files.isExecutable(script));
    }

    /** A comment of the form {@code <!-- from PATH -->} declares that the next code block is part of a tested file. */
    @Test
    void snippetsMatchTheirSources() throws IOException {
        Pattern snippets = Pattern.compile("<!-- from (\\S+) -->\\s+```\\w+\\R(.*?)```", Pattern.DOTALL);
        try (Stream<Path> guides = Files.list(ROOT.resolve("docs/guide"))) {
            for (Path page :
                    Stream.concat(guides, Stream.of(ROOT.resolve("README.md"))).toList()) {
                for (Matcher snippet = snippets.matcher(Files.readString(page)); snippet.find(); ) {
                    String source =
                            Files.readString(ROOT.resolve(snippet.group(1))).replaceAll("\\s", "");
                    assertTrue(source.contains(snippet.group(2).replaceAll("\\s", "")), page + ": " + snippet.group());
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"testing, extensions/junit", "monitoring, extensions/micrometer", "jooq, testing/interop"})
    void javaSnippetsComeFromTests(String guide, String module) throws IOException {
        StringBuilder tests = new StringBuilder();
        try (Stream<Path> files = Files.walk(ROOT.resolve(module + "/src/test/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                tests.append(Files.readString(file).replaceAll("\\s", ""));
            }
        }
        List<String> snippets = blocks("docs/guide/" + guide + ".md", "java");
        assertFalse(snippets.isEmpty());
        snippets.forEach(snippet -> assertTrue(tests.indexOf(snippet.replaceAll("\\s", "")) >= 0, snippet));
    }

    @Test
    void tableOfSchemaChangesMatchesExplain() throws Exception {
        String page = "docs/guide/schema-changes.md";
        List<MatchResult> changes = Pattern.compile("\\| `(.*)` \\| (instant|online|migration) \\|")
                .matcher(Files.readString(ROOT.resolve(page)).split("Other statements", 2)[0])
                .results()
                .toList();
        assertTrue(changes.size() > 20);
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:;online_ddl=prefer;online_dml=on");
                Statement statement = connection.createStatement()) {
            for (String sql : blocks(page, "sql").get(0).split(";\\s+")) {
                statement.execute(sql);
            }
            for (MatchResult change : changes) {
                String sql = "ALTER TABLE orders " + change.group(1);
                String method = change.group(2);
                assertEquals(method.replace("migration", "online"), methodOf(statement, sql), sql);
                if (!method.equals("instant")) {
                    assertEquals(method.replace("migration", "rejected"), methodOf(statement, sql + " ONLINE"), sql);
                }
                statement.execute("BEGIN; SET LOCAL online_ddl = require");
                statement.execute(sql);
                statement.execute("ROLLBACK");
            }
        }
    }

    @Test
    void undoGuideRuns() throws Exception {
        List<String> sql = blocks("docs/guide/undo.md", "sql");
        List<String> output = blocks("docs/guide/undo.md", "text");
        String products = "SELECT string_agg(concat_ws(' | ', id, name, price) || chr(10), '' ORDER BY id) FROM product";
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement statement = connection.createStatement()) {
            for (String part : sql.get(0).split(";\\s+")) {
                statement.execute(part);
            }
            statement.execute(valueOf(statement, "SELECT tarn_undo(1)"));
            assertEquals(output.get(0), valueOf(statement, products));

            for (String part : sql.get(1).split(";\\s+")) {
                statement.execute(part);
            }
            String script = valueOf(statement, "SELECT tarn_undo(3)");
            String error = assertThrows(SQLException.class, () -> statement.execute(script)).getMessage();
            output.get(1).lines().forEach(line -> assertTrue(error.contains(line.split(": ", 2)[1]), error));
            statement.execute("ROLLBACK");
            statement.execute(script.replaceFirst("CREATE TEMP TABLE[^;]*;", "")
                    .replaceFirst("ALTER TABLE .* NOT NULL", sql.get(2) + "$0"));
            assertEquals(output.get(0) + "4 | unknown | 8\n", valueOf(statement, products));

            List<String> queries = sql.get(3).lines().toList();
            assertEquals("1", valueOf(statement, queries.get(1).replace("4711", valueOf(statement, queries.get(0)))));
            statement.execute(sql.get(4));
            assertEquals("4", valueOf(statement, sql.get(5)));
        }
    }

    private static String valueOf(Statement statement, String query) throws SQLException {
        ResultSet rows = statement.executeQuery(query);
        assertTrue(rows.next());
        return rows.getString(1);
    }

    private static String methodOf(Statement statement, String sql) throws SQLException {
        ResultSet plan = statement.executeQuery("EXPLAIN " + sql);
        assertTrue(plan.next() && plan.next());
        return plan.getString(1).replace("  Method: ", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"monitoring", "migrating-from-h2", "schema-changes"})
    void sqlSnippetsRun(String guide) throws Exception {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement statement = connection.createStatement()) {
            for (String sql : blocks("docs/guide/" + guide + ".md", "sql")) {
                for (String part : sql.contains("ONLINE") ? sql.split(";\\s+") : new String[] {sql}) {
                    statement.execute(part); // A string of several statements is one transaction.
                }
            }
        }
    }
}
