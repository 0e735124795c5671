package org.tarndb.importer;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.ErrorCode;

/**
 * Copies and verifies one table. If Tarn or the rows reject a part of the definition, the copier replaces and reports
 * that part, and starts again. The usual table therefore needs no separate pass to inspect its values.
 */
final class TableCopier {
    private static final int BATCH_BYTES = 2 << 20;
    private static final Set<String> KEY_ERRORS = Set.of("23502", "23505", "54000");

    private final Source source;
    private final Table table;
    private final List<Column> columns;
    private final Target target;
    private final Monitor monitor;

    TableCopier(Source source, Table table, Target target, Monitor monitor) {
        this.source = source;
        this.table = table;
        this.columns = table.columns;
        this.target = target;
        this.monitor = monitor;
    }

    /** Returns the number of rows. */
    long copy() throws SQLException {
        String primaryKey = table.primaryKey;
        Checksum checksum;
        do {
            create();
            checksum = load();
            if (checksum == null || !verify(checksum)) {
                checksum = null;
                target.execute("DROP TABLE " + table.name);
            }
        } while (checksum == null);
        if (!primaryKey.equals(table.primaryKey)) {
            // SQLite allows nulls in a primary key. A unique key does too, and foreign keys can reference it.
            String unique = "ALTER TABLE " + table.name + " ADD " + primaryKey.replace("PRIMARY KEY", "UNIQUE");
            if (target.attempt(unique) == null) {
                target.report("primary key of " + table.name, "replaced by a unique constraint");
            }
        }
        for (Column column : columns) {
            String change = column.change();
            if (change != null) {
                target.report(table.describe(column), change);
            }
        }
        return checksum.count();
    }

    private void create() throws SQLException {
        if (target.attempt(table.definition()) == null) {
            return;
        }
        for (Column column : columns) {
            SQLException error;
            do {
                error = probe("c " + column.mapping().type());
            } while (error != null && column.fallBack(Target.reason(error)));
        }
        for (int i = 0; i < columns.size(); i++) {
            List<Column> checked = columns.subList(0, i + 1);
            SQLException error = columns.get(i).isGenerated()
                    ? probe(table.list(c -> checked.contains(c)
                            ? c.definition()
                            : c.name + " " + c.mapping().type()))
                    : null;
            if (error != null) {
                storeValues(columns.get(i), Target.reason(error));
            }
        }
        SQLException error = target.attempt(table.definition());
        if (error != null) {
            dropPrimaryKey(error);
            target.execute(table.definition());
        }
    }

    private @Nullable SQLException probe(String definitions) throws SQLException {
        return target.attempt("CREATE TEMPORARY TABLE probe (" + definitions + "); DROP TABLE pg_temp.probe");
    }

    private void storeValues(Column column, String reason) {
        column.generation = "";
        target.report(table.describe(column), "no longer generated: " + reason);
    }

    private void dropPrimaryKey(SQLException error) throws SQLException {
        if (table.primaryKey.isEmpty()) {
            throw error;
        }
        table.primaryKey = "";
        target.report("primary key of " + table.name, "omitted: " + Target.reason(error));
    }

    /** Loads the rows. Returns null if the definition had to change. */
    private @Nullable Checksum load() throws SQLException {
        try {
            return insertInTransaction();
        } catch (SQLException e) {
            Target.requireRejection(e);
            List<Column> generated =
                    columns.stream().filter(Column::isGenerated).toList();
            if (KEY_ERRORS.contains(e.getSQLState()) && !table.primaryKey.isEmpty()) {
                dropPrimaryKey(e);
            } else if (!replaceRejectedMappings()) {
                if (generated.isEmpty()) {
                    throw e;
                }
                generated.forEach(column -> storeValues(column, Target.reason(e)));
            }
            return null;
        }
    }

    /** Finds the columns with a value that Tarn rejects, by loading each alone. Returns whether one has changed. */
    private boolean replaceRejectedMappings() throws SQLException {
        boolean changed = false;
        for (Column column : storedColumns()) {
            Table single = new Table(table.sourceName, "tarn_import_probe");
            single.columns.add(column);
            single.fetchSize = table.fetchSize;
            target.execute(single.definition());
            try {
                changed |= new TableCopier(source, single, target, monitor).insertInTransaction() == null;
            } catch (SQLException e) {
                changed |= column.fallBack(Target.reason(Target.requireRejection(e)));
            }
            target.execute("DROP TABLE " + single.name);
        }
        return changed;
    }

    private @Nullable Checksum insertInTransaction() throws SQLException {
        target.connection.setAutoCommit(false);
        try {
            Checksum checksum = insertRows();
            if (checksum != null) {
                target.connection.commit();
            }
            return checksum;
        } finally {
            target.connection.rollback();
            target.connection.setAutoCommit(true);
        }
    }

    private @Nullable Checksum insertRows() throws SQLException {
        Checksum checksum = new Checksum(columns.size());
        boolean allFit = true;
        try (Statement select = source.connection.createStatement();
                PreparedStatement insert = target.connection.prepareStatement(insertSql());
                BatchWriter writer = new BatchWriter(
                        insert,
                        storedColumns().stream().mapToInt(columns::indexOf).toArray())) {
            select.setFetchSize(table.fetchSize);
            String query = "SELECT " + table.list(column -> column.sourceName) + " FROM " + table.sourceName;
            ResultSet rows = monitor.watch(select).executeQuery(query);
            long batchBytes = 0;
            while (rows.next()) {
                @Nullable Object[] row = new Object[columns.size()];
                // After a value that does not fit, the scan continues only to find the other mappings that must change.
                allFit &= read(rows, row);
                checksum.add(row);
                if (allFit) {
                    writer.add(row);
                }
                if ((batchBytes += size(row)) > BATCH_BYTES) {
                    if (allFit) {
                        writer.flush();
                    }
                    batchBytes = 0;
                    monitor.working("copying table " + table.name, checksum.count());
                }
            }
            if (allFit) {
                writer.finish();
            }
        }
        return allFit ? checksum : null;
    }

    private List<Column> storedColumns() {
        return columns.stream().filter(column -> !column.isGenerated()).toList();
    }

    private String insertSql() {
        List<Column> stored = storedColumns();
        String names = stored.stream().map(column -> column.name).collect(Collectors.joining(", "));
        String markers = String.join(", ", Collections.nCopies(stored.size(), "?"));
        return "INSERT INTO " + table.name
                + (stored.isEmpty() ? " DEFAULT VALUES" : " (" + names + ") VALUES (" + markers + ")");
    }

    /** Reads and converts a source row. Returns false if a column had to fall back to another mapping. */
    private boolean read(ResultSet rows, @Nullable Object[] row) throws SQLException {
        boolean fits = true;
        for (int i = 0; i < row.length; i++) {
            Column column = columns.get(i);
            Object value = column.reader.read(rows, i + 1);
            row[i] = null;
            while (value != null && (row[i] = column.mapping().converter().convert(value)) == null) {
                fits = false;
                String reason = show(value) + " " + column.misfit(value);
                if (!column.fallBack(reason)) {
                    throw new SQLException(table.describe(column) + ": " + reason, "22000");
                }
            }
        }
        return fits;
    }

    /** Reads the table back. Returns false if the definition had to change. */
    private boolean verify(Checksum expected) throws SQLException {
        Checksum actual = new Checksum(columns.size());
        try (Statement select = target.connection.createStatement();
                ResultSet rows = select.executeQuery("SELECT " + table.list(c -> c.name) + " FROM " + table.name)) {
            @Nullable Object[] row = new Object[columns.size()];
            while (rows.next()) {
                for (int i = 0; i < row.length; i++) {
                    Mapping mapping = columns.get(i).mapping();
                    Object value = rows.getObject(i + 1, mapping.javaClass());
                    row[i] = value == null ? null : mapping.converter().convert(value);
                }
                actual.add(row);
                if (actual.count() % 1024 == 0) {
                    monitor.working("verifying table " + table.name, actual.count());
                }
            }
        }
        if (actual.matches(expected)) {
            return true;
        }
        for (int i = 0; i < columns.size() && actual.count() == expected.count(); i++) {
            Column column = columns.get(i);
            if (actual.matchesColumn(expected, i)) {
                continue;
            }
            if (column.isGenerated()) {
                storeValues(column, "Tarn computes other values");
                return false;
            }
            if (column.fallBack(column.mapping().type() + " would change its values")) {
                return false;
            }
        }
        throw SqlErrors.of(ErrorCode.DATA_EXCEPTION, "the row count or checksum of the copy differs from the source");
    }

    private static long size(@Nullable Object value) {
        long size = 24;
        if (value instanceof String text) {
            size += 2L * text.length();
        } else if (value instanceof byte[] bytes) {
            size += bytes.length;
        } else if (value instanceof Object[] elements) {
            for (Object element : elements) {
                size += size(element);
            }
        }
        return size;
    }

    private static String show(Object value) {
        if (value instanceof byte[] || value instanceof Object[]) {
            return value instanceof byte[] ? "a binary value" : "an array";
        }
        String text = value.toString();
        text = (text.length() > 40 ? text.substring(0, 40) + "..." : text).replaceAll("\\p{Cc}", "?");
        return "the value " + (value instanceof String ? Tokens.literal(text) : text);
    }
}
