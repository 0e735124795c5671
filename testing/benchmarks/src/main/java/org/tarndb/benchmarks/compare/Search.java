package org.tarndb.benchmarks.compare;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.concurrent.ExecutionException;
import java.util.function.IntFunction;

/**
 * Builds and searches inverted indexes on generated documents. The frequencies of the words follow Zipf's law, as in
 * natural text. SQLite uses an FTS5 table instead of the text index, and has no JSON index.
 */
final class Search {
    private static final int VOCABULARY = 100_000;
    private static final int WORDS_PER_DOCUMENT = 20;
    private static final int WRITES_PER_SECOND = 500;
    private static final int ARGUMENTS = 200;
    private static final String VECTOR = "to_tsvector('english', body)";

    private final Trial trial;
    private final Connection connection;
    private final boolean sqlite;

    Search(Trial trial, Connection connection) {
        this.trial = trial;
        this.connection = connection;
        sqlite = trial.engine == Engine.SQLITE;
    }

    void run() throws SQLException, InterruptedException, ExecutionException {
        load();
        if (sqlite) {
            build("text", """
                    CREATE VIRTUAL TABLE document_text USING fts5(
                        body, content = document, content_rowid = id, tokenize = porter)""", """
                    INSERT INTO document_text (document_text) VALUES ('rebuild')""");
        } else {
            build("text", createIndex(VECTOR));
            build("JSONB", createIndex("attributes jsonb_path_ops"));
            // PostgreSQL merges the pending list of an inverted index during VACUUM.
            trial.target.execute(trial.engine == Engine.POSTGRESQL ? "VACUUM ANALYZE document" : "ANALYZE document");
        }
        String and = sqlite ? " AND " : " & ";
        searchText("One rare word", i -> rareWord(i));
        searchText("A rare and a common word", i -> rareWord(i) + and + word(1 + i % 5));
        searchText("Two words of medium frequency", i -> word(200 + i) + and + word(500 + i));
        searchText("Either of two rare words", i -> rareWord(i) + (sqlite ? " OR " : " | ") + rareWord(i + ARGUMENTS));
        searchText("Phrase", i -> word(200 + i) + (sqlite ? " + " : " <-> ") + word(100 + i));
        searchText("Prefix", i -> rareWord(i).substring(0, 6) + (sqlite ? "*" : ":*"));
        if (!sqlite) {
            search(
                    "Best 10 by rank",
                    "SELECT id FROM document, to_tsquery('english', ?) query WHERE " + VECTOR + " @@ query"
                            + " AND id % 2 = 0 ORDER BY ts_rank(" + VECTOR + ", query) DESC, id LIMIT 10",
                    i -> word(5_000 + i));
            search(
                    "JSONB containment",
                    "SELECT id FROM document WHERE attributes @> ?::jsonb AND id % 2 = 0",
                    i -> "{\"customer\": " + i + ", \"open\": true}");
        }
    }

    private void load() throws SQLException {
        trial.target.execute("CREATE TABLE document (id " + trial.target.keyType() + " PRIMARY KEY, body text,"
                + " attributes " + (sqlite ? "text" : "jsonb") + ")");
        SplittableRandom random = new SplittableRandom(1);
        connection.setAutoCommit(false);
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO document VALUES (?, ?, " + (sqlite ? "?)" : "?::jsonb)"))) {
            for (int id = 1; id <= trial.rows; id++) {
                String attributes = "{\"customer\": " + random.nextInt(trial.rows / 20) + ", \"open\": "
                        + random.nextBoolean() + ", \"tags\": [\"" + randomWord(random) + "\", \"" + randomWord(random)
                        + "\"]}";
                Loader.bind(insert, List.of(id, randomText(random), attributes));
                insert.addBatch();
                if (id % Items.BATCH_SIZE == 0 || id == trial.rows) {
                    insert.executeBatch();
                    connection.commit();
                }
            }
        }
        connection.setAutoCommit(true);
        if (!sqlite) {
            trial.target.execute("CHECKPOINT");
        }
    }

    private String createIndex(String key) {
        return "CREATE INDEX " + (trial.engine == Engine.TARN_BLOCKING ? "" : "CONCURRENTLY ")
                + "ON document USING gin (" + key + ")";
    }

    /** Measures a build. The writers change only odd rows, so that all databases agree on the even ones. */
    private void build(String name, String... statements)
            throws SQLException, InterruptedException, ExecutionException {
        FixedRateWriters writers = new FixedRateWriters(
                trial.target, WRITES_PER_SECOND, "UPDATE document SET body = ? WHERE id = ?", (update, random) -> {
                    update.setString(1, randomText(random));
                    update.setInt(2, random.nextInt(trial.rows) | 1);
                    update.executeUpdate();
                });
        FixedRateWriters.Result result = writers.measure((long) trial.millis, () -> {
            for (String sql : statements) {
                trial.target.execute(sql);
            }
        });
        trial.report(new Measurement("Build the " + name + " index", "ms", 1000 * result.seconds()));
        if (!sqlite) { // SQLite blocks all writes.
            trial.report(new Measurement(
                    "Writes during the " + name + " build", "rows/s", result.percent() / 100 * WRITES_PER_SECOND));
        }
        trial.report(new Measurement("Longest write during the " + name + " build", "ms", result.longestMillis()));
    }

    private void searchText(String name, IntFunction<String> argument) throws SQLException {
        search(
                name,
                sqlite
                        ? "SELECT id, length(document.body) FROM document_text JOIN document ON id = document_text.rowid"
                                + " WHERE document_text MATCH ? AND id % 2 = 0"
                        : "SELECT id, length(body) FROM document WHERE " + VECTOR + " @@ to_tsquery('english', ?)"
                                + " AND id % 2 = 0",
                argument);
    }

    /** Repeats a query with a series of arguments, and reports the mean time of the fastest series. */
    private void search(String name, String sql, IntFunction<String> argument) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            List<Double> answer = new ArrayList<>();
            double bestMillis = Double.MAX_VALUE;
            long start = System.nanoTime();
            do {
                answer.clear();
                long seriesStart = System.nanoTime();
                for (int i = 0; i < ARGUMENTS; i++) {
                    query.setString(1, argument.apply(i));
                    try (ResultSet rows = query.executeQuery()) {
                        answer.addAll(Measurement.digest(rows));
                    }
                }
                bestMillis = Math.min(bestMillis, Trial.millisSince(seriesStart));
            } while (Trial.millisSince(start) < 2 * trial.millis);
            trial.report(new Measurement(name, "microseconds", 1000 * bestMillis / ARGUMENTS, false, answer));
        }
    }

    private static String randomText(SplittableRandom random) {
        StringJoiner text = new StringJoiner(" ");
        for (int i = 0; i < WORDS_PER_DOCUMENT; i++) {
            text.add(randomWord(random));
        }
        return text.toString();
    }

    private static String randomWord(SplittableRandom random) {
        return word((int) Math.pow(VOCABULARY, random.nextDouble()));
    }

    private static String rareWord(int number) {
        return word(VOCABULARY / 2 + 97 * number);
    }

    /** Returns the word with a frequency rank. It ends in a way that no English stemmer changes. */
    private static String word(int rank) {
        StringBuilder word = new StringBuilder();
        for (int rest = rank; rest > 0; rest /= 32) {
            word.append("bdgmnptv".charAt(rest % 8)).append("aiou".charAt(rest / 8 % 4));
        }
        return word.append('k').toString();
    }
}
