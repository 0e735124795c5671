package org.tarndb.benchmarks.compare;

import io.trino.tpch.TpchColumn;
import io.trino.tpch.TpchEntity;
import io.trino.tpch.TpchTable;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The TPC-H queries, with primary keys and indexes on the larger foreign keys. This is not an audited TPC-H run. */
final class Tpch {
    private static final List<String> INDEXES = List.of(
            "lineitem (l_partkey, l_suppkey)", "lineitem (l_suppkey)", "orders (o_custkey)", "partsupp (ps_suppkey)");
    private static final Map<String, String> COMPOSITE_KEYS =
            Map.of("lineitem", "l_orderkey, l_linenumber", "partsupp", "ps_partkey, ps_suppkey");
    private static final Pattern DATE = Pattern.compile("(?i)date '([-\\d]+)'(?: ([-+]) interval '(\\d+)' (\\w+))?");

    private final Trial trial;
    private final Connection connection;
    private final boolean sqlite;

    Tpch(Trial trial, Connection connection) {
        this.trial = trial;
        this.connection = connection;
        sqlite = trial.engine == Engine.SQLITE;
    }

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

    private <E extends TpchEntity> void load(TpchTable<E> table) throws SQLException {
        String name = table.getTableName();
        List<TpchColumn<E>> columns = table.getColumns();
        String definitions = columns.stream()
                .map(column -> column.getColumnName() + " " + type(column) + " NOT NULL, ")
                .collect(Collectors.joining());
        String key = COMPOSITE_KEYS.getOrDefault(name, columns.get(0).getColumnName());
        trial.target.execute("CREATE TABLE " + name + " (" + definitions + "PRIMARY KEY (" + key + "))");
        try (Loader loader = new Loader(trial.target, name, columns.size())) {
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
