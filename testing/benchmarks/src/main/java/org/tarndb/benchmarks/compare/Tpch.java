package org.tarndb.benchmarks.compare;

import io.trino.tpch.TpchColumn;
import io.trino.tpch.TpchEntity;
import io.trino.tpch.TpchTable;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The TPC-H queries. This is not an audited TPC-H run. */
final class Tpch {
    private static final List<String> INDEXES = List.of(
            "lineitem (l_partkey, l_suppkey)", "lineitem (l_suppkey)", "orders (o_custkey)", "partsupp (ps_suppkey)");
    private static final Map<String, String> COMPOSITE_KEYS =
            Map.of("lineitem", "l_orderkey, l_linenumber", "partsupp", "ps_partkey, ps_suppkey");
    private static final Pattern DATE = Pattern.compile("(?i)date '([-\\d]+)'(?: ([-+]) interval '(\\d+)' (\\w+))?");

    /** The queries that PostgreSQL cannot finish with primary keys only. */
    private static final Set<Integer> NEED_INDEXES = Set.of(17, 20);

    /** Updates of a tenth of the large tables, spread over all their blocks. */
    private static final List<String> TENTH = List.of(
            "lineitem SET l_tax = l_tax + 0.01 WHERE l_partkey % 10 = 0",
            "orders SET o_shippriority = 1 WHERE o_custkey % 10 = 0",
            "partsupp SET ps_availqty = ps_availqty + 1 WHERE ps_suppkey % 10 = 0",
            "part SET p_retailprice = p_retailprice + 1 WHERE p_partkey % 10 = 0",
            "customer SET c_acctbal = c_acctbal + 1 WHERE c_custkey % 10 = 0");

    private final Trial trial;
    private final Connection connection;
    private final boolean sqlite;

    Tpch(Trial trial, Connection connection) {
        this.trial = trial;
        this.connection = connection;
        sqlite = trial.engine == Engine.SQLITE;
    }

    /** Measures the queries with primary keys and indexes on the larger foreign keys. */
    void run() throws SQLException, IOException {
        for (TpchTable<?> table : TpchTable.getTables()) {
            load(table);
        }
        try (Statement statement = connection.createStatement()) {
            for (int i = 0; i < INDEXES.size(); i++) {
                statement.execute("CREATE INDEX foreign_key_" + i + " ON " + INDEXES.get(i));
            }
            statement.execute(sqlite || trial.engine == Engine.H2 ? "ANALYZE" : "CHECKPOINT");
        }
        double total = 0;
        boolean timedOut = false;
        for (int number = 1; number <= 22; number++) {
            Measurement query = trial.measureQuery("TPC-H Q" + number, connection, query(number), 0.2);
            total += query.value();
            timedOut |= query.timedOut();
        }
        trial.report(new Measurement("TPC-H total", "ms", total, timedOut, List.of()));
    }

    /** Measures loading and the queries without further indexes. DuckDB has no keys at all, as is usual for it. */
    void runReports() throws SQLException, IOException {
        boolean duckDb = trial.engine == Engine.DUCKDB;
        double loadMillis = 0;
        for (TpchTable<?> table : TpchTable.getTables()) {
            create(table, !duckDb);
            Path file = export(table);
            long start = System.nanoTime();
            trial.target.execute((duckDb ? "RESET threads; " : "") + "COPY " + table.getTableName() + " FROM '" + file
                    + "' (FORMAT csv, DELIMITER '|', HEADER false)");
            loadMillis += Trial.millisSince(start);
            Files.delete(file);
        }
        trial.report(new Measurement("Load with COPY", "ms", loadMillis));
        if (trial.engine == Engine.POSTGRESQL) {
            trial.target.execute("VACUUM ANALYZE");
        }
        trial.target.execute("CHECKPOINT");
        Path data = trial.engine == Engine.POSTGRESQL ? trial.directory.resolve("postgres/base") : trial.directory;
        trial.report(new Measurement("Disk use", "MB", Workloads.sizeOf(data.toFile()) / 1e6));
        measureMean("");
        if (trial.engine.isTarn()) {
            for (String change : TENTH) {
                trial.target.execute("UPDATE " + change);
            }
            measureMean(", a tenth updated");
        }
    }

    private void measureMean(String suffix) throws SQLException, IOException {
        List<Measurement> queries = new ArrayList<>();
        for (int number = 1; number <= 22; number++) {
            if (!NEED_INDEXES.contains(number)) {
                queries.add(trial.measureQuery("TPC-H Q" + number + suffix, connection, query(number), 0.5));
            } else if (trial.engine != Engine.POSTGRESQL) {
                trial.measureQuery("TPC-H Q" + number + suffix, connection, query(number), 0.5);
            }
        }
        double logarithms =
                queries.stream().mapToDouble(query -> Math.log(query.value())).sum();
        trial.report(new Measurement(
                "Geometric mean of the queries" + suffix,
                "ms",
                Math.exp(logarithms / queries.size()),
                queries.stream().anyMatch(Measurement::timedOut),
                List.of()));
    }

    private <E extends TpchEntity> Path export(TpchTable<E> table) throws IOException {
        Path file = trial.directory.resolve("rows.csv");
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            for (E row : table.createGenerator(Math.max(0.01, trial.rows / 1e6), 1, 1)) {
                StringJoiner line = new StringJoiner("|", "", "\n");
                table.getColumns().forEach(column -> line.add(value(column, row).toString()));
                out.write(line.toString());
            }
        }
        return file;
    }

    private void create(TpchTable<?> table, boolean hasKey) throws SQLException {
        String name = table.getTableName();
        List<? extends TpchColumn<?>> columns = table.getColumns();
        String definitions = columns.stream()
                .map(column -> column.getColumnName() + " " + type(column) + " NOT NULL")
                .collect(Collectors.joining(", "));
        String key = COMPOSITE_KEYS.getOrDefault(name, columns.get(0).getColumnName());
        trial.target.execute(
                "CREATE TABLE " + name + " (" + definitions + (hasKey ? ", PRIMARY KEY (" + key + "))" : ")"));
    }

    private <E extends TpchEntity> void load(TpchTable<E> table) throws SQLException {
        create(table, true);
        List<TpchColumn<E>> columns = table.getColumns();
        try (Loader loader = new Loader(trial.target, table.getTableName(), columns.size())) {
            // Below scale factor 0.01, the generator produces duplicate keys.
            for (E row : table.createGenerator(Math.max(0.01, trial.rows / 1e7), 1, 1)) {
                loader.add(columns.stream().map(column -> value(column, row)).toList());
            }
        }
    }

    private String type(TpchColumn<?> column) {
        return switch (column.getType().getBase()) {
            case IDENTIFIER -> trial.target.keyType();
            case INTEGER -> "INTEGER";
            case DATE -> sqlite ? "TEXT" : "DATE";
            case DOUBLE -> sqlite ? "REAL" : "DECIMAL(15, 2)";
            case VARCHAR -> "VARCHAR(200)";
        };
    }

    private <E extends TpchEntity> Object value(TpchColumn<E> column, E row) {
        return switch (column.getType().getBase()) {
            case IDENTIFIER -> column.getIdentifier(row);
            case INTEGER -> column.getInteger(row);
            case DATE -> LocalDate.ofEpochDay(column.getDate(row));
            case DOUBLE -> BigDecimal.valueOf(Math.round(column.getDouble(row) * 100), 2);
            case VARCHAR -> column.getString(row);
        };
    }

    /** Returns the generator library's text of a query, in syntax that every database accepts. */
    private String query(int number) throws IOException {
        String sql;
        try (InputStream in =
                Objects.requireNonNull(TpchTable.class.getResourceAsStream("queries/q" + number + ".sql"))) {
            sql = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        sql = sql.replaceAll("(?s)CREATE OR REPLACE VIEW revenue AS(.*?);", "WITH revenue AS ($1)")
                .replaceAll("(?s)count\\(o_orderkey\\)(.*) \\(c_custkey, c_count\\)", "count(o_orderkey) AS c_count$1")
                .replaceAll("BETWEEN decimal .*", "BETWEEN 0.05 AND 0.07")
                .replaceAll("\\bdate\\(('.*?')\\)", "DATE $1")
                .replaceAll("\\bvalue\\b", "stock_value")
                .replace(";", "");
        sql = DATE.matcher(sql).replaceAll(match -> (sqlite ? "'" : "DATE '") + evaluate(match) + "'");
        return sqlite ? sql.replaceAll("extract\\(YEAR FROM (\\w+)\\)", "CAST(substr($1, 1, 4) AS INTEGER)") : sql;
    }

    private static LocalDate evaluate(MatchResult expression) {
        LocalDate date = LocalDate.parse(expression.group(1));
        return expression.group(2) == null
                ? date
                : date.plus(
                        Long.parseLong(expression.group(2) + expression.group(3)),
                        ChronoUnit.valueOf(expression.group(4) + "S"));
    }
}
