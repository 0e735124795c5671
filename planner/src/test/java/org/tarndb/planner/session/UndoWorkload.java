package org.tarndb.planner.session;

import static java.util.stream.Collectors.joining;
import static org.tarndb.planner.session.UndoModel.put;
import static org.tarndb.planner.session.UndoModel.require;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.session.UndoModel.Column;
import org.tarndb.planner.session.UndoModel.Rejected;
import org.tarndb.planner.session.UndoModel.Table;
import org.tarndb.planner.session.UndoModel.Type;

/** Random statements, each with its effect on an {@link UndoModel}. Names are never reused. */
final class UndoWorkload {
    /** @param table the number of the table, when the statement was generated */
    record Statement(String sql, int table, ToIntFunction<UndoModel> effect) {
        /** Changes the model and returns the update count, or throws {@link Rejected} and leaves the model invalid. */
        int applyTo(UndoModel model) {
            int count = effect.applyAsInt(model);
            model.checkConstraints();
            return count;
        }
    }

    private final Random random;
    private int lastNumber;
    private int lastKey;
    private int lastValue = 10;

    /** The number of the table and the key of the last row that a writer has tried to delete, or null. */
    private Map.@Nullable Entry<Integer, Integer> vacated;

    UndoWorkload(Random random) {
        this.random = random;
    }

    /** Returns statements that create and fill two tables, and applies them to the model. */
    List<String> setup(UndoModel model) {
        List<String> statements = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            Statement create = createTable();
            create.applyTo(model);
            statements.add(create.sql());
            for (int rows = 0; rows < 8; ) {
                Statement insert = insert(create.table(), model.table("t" + create.table()), ++lastKey);
                if (isValid(insert, model)) {
                    insert.applyTo(model);
                    statements.add(insert.sql());
                    rows++;
                }
            }
        }
        return statements;
    }

    /** Returns the statements of a migration that succeeds on the model. */
    List<Statement> migration(UndoModel model) {
        UndoModel changed = model.copy();
        List<Statement> statements = new ArrayList<>();
        for (int count = 1 + random.nextInt(4); statements.size() < count; ) {
            Statement statement = change(changed);
            // A transaction that only inserts a few rows is not a migration.
            if (statement != null
                    && !(statements.isEmpty() && statement.sql().startsWith("INSERT"))
                    && isValid(statement, changed)) {
                statement.applyTo(changed);
                statements.add(statement);
            }
        }
        return statements;
    }

    private static boolean isValid(Statement statement, UndoModel model) {
        try {
            statement.applyTo(model.copy());
            return true;
        } catch (Rejected e) {
            return false;
        }
    }

    private @Nullable Statement change(UndoModel model) {
        Map.Entry<Integer, Table> entry = pick(model.tables().entrySet());
        int tableNumber = entry.getKey();
        Table table = entry.getValue();
        int number = pick(table.columns().keySet());
        Column column = table.column(number);
        Changes changes = new Changes(tableNumber, table, number, column);
        return switch (random.nextInt(22)) {
            case 0 -> createTable();
            case 1 -> model.tables().size() == 1 ? null : changes.dropTable();
            case 2 -> changes.renameTable();
            case 3, 4 -> changes.addColumn();
            case 5, 6, 7 -> table.columns().size() == 1 ? null : changes.dropColumn();
            case 8 -> changes.renameColumn();
            // As in PostgreSQL, the check of a text column loses its cast.
            case 9, 10, 11 ->
                column.defaultValue() != null || (column.checked() && column.type() == Type.TEXT)
                        ? null
                        : changes.changeType();
            case 12 -> changes.toggleNotNull();
            case 13 -> changes.changeDefault();
            case 14 -> changes.toggleUnique();
            case 15 -> changes.toggleCheck();
            case 16, 17, 18 -> changes.update();
            case 19 -> changes.delete();
            case 20 -> random.nextBoolean() ? null : changes.truncate();
            default -> insert(tableNumber, table, ++lastKey);
        };
    }

    private Statement createTable() {
        int number = ++lastNumber;
        Table table = new Table("t" + number, random.nextInt(4) != 0, new TreeMap<>(), new TreeMap<>());
        StringBuilder sql = new StringBuilder("CREATE TABLE t" + number + " (id int");
        sql.append(table.keyed() ? " PRIMARY KEY" : "");
        for (int i = 0; i < 3; i++) {
            sql.append(", ").append(newColumn(table.columns()));
        }
        return new Statement(sql + ")", number, model -> {
            model.tables().put(number, table.copy(table.name()));
            return 0;
        });
    }

    /** Adds a random column to a map, and returns its definition. */
    private String newColumn(Map<Integer, Column> columns) {
        int number = ++lastNumber;
        Type type = pick(List.of(Type.values()));
        String defaultValue = random.nextInt(4) == 0 ? type.parse("5") : null;
        Column column = new Column(
                "c" + number,
                type,
                random.nextInt(4) == 0,
                defaultValue,
                defaultValue == null && random.nextInt(6) == 0,
                random.nextInt(6) == 0);
        columns.put(number, column);
        return column.name() + " " + type.sql
                + (column.notNull() ? " NOT NULL" : "")
                + (defaultValue == null ? "" : " DEFAULT " + literal(defaultValue))
                + (column.unique() ? " CONSTRAINT u" + number + " UNIQUE" : "")
                + (column.checked() ? " CONSTRAINT k" + number + " " + check(column) : "");
    }

    private static String check(Column column) {
        return "CHECK (" + column.name() + "::text NOT LIKE '%7')";
    }

    /** The statements of a migration that concern one table or column. */
    private final class Changes {
        private final int tableNumber;
        private final String tableName;
        private final int number;
        private final Column column;

        Changes(int tableNumber, Table table, int number, Column column) {
            this.tableNumber = tableNumber;
            this.tableName = table.name();
            this.number = number;
            this.column = column;
        }

        private Statement statement(String sql, Consumer<Table> effect) {
            return new Statement(sql, tableNumber, model -> {
                effect.accept(model.table(tableName));
                return 0;
            });
        }

        private Statement alter(String action, Consumer<Table> effect) {
            return statement("ALTER TABLE " + tableName + " " + action, effect);
        }

        private Statement redefine(String action, Column changed) {
            return alter(action, target -> target.columns().put(number, changed));
        }

        Statement dropTable() {
            return new Statement("DROP TABLE " + tableName, tableNumber, model -> {
                model.tables().remove(tableNumber);
                return 0;
            });
        }

        Statement renameTable() {
            String name = "t" + ++lastNumber;
            return new Statement("ALTER TABLE " + tableName + " RENAME TO " + name, tableNumber, model -> {
                model.tables().put(tableNumber, model.table(tableName).copy(name));
                return 0;
            });
        }

        Statement addColumn() {
            Map<Integer, Column> added = new TreeMap<>();
            return alter("ADD " + newColumn(added), target -> {
                target.columns().putAll(added);
                added.forEach((key, definition) ->
                        target.rows().values().forEach(row -> put(row, key, definition.defaultValue())));
            });
        }

        Statement dropColumn() {
            return alter("DROP " + column.name(), target -> {
                target.columns().remove(number);
                target.rows().values().forEach(row -> row.remove(number));
            });
        }

        Statement renameColumn() {
            String name = "c" + ++lastNumber;
            return redefine(
                    "RENAME " + column.name() + " TO " + name,
                    new Column(
                            name,
                            column.type(),
                            column.notNull(),
                            column.defaultValue(),
                            column.unique(),
                            column.checked()));
        }

        Statement changeType() {
            Type type = pick(List.of(Type.values()));
            return alter("ALTER %1$s TYPE %2$s USING %1$s::%2$s".formatted(column.name(), type.sql), target -> {
                target.columns()
                        .put(
                                number,
                                new Column(
                                        column.name(),
                                        type,
                                        column.notNull(),
                                        null,
                                        column.unique(),
                                        column.checked()));
                target.rows()
                        .values()
                        .forEach(row -> row.computeIfPresent(number, (key, value) -> type.cast(column.type(), value)));
            });
        }

        Statement toggleNotNull() {
            return redefine(
                    "ALTER " + column.name() + (column.notNull() ? " DROP" : " SET") + " NOT NULL",
                    new Column(
                            column.name(),
                            column.type(),
                            !column.notNull(),
                            column.defaultValue(),
                            column.unique(),
                            column.checked()));
        }

        Statement changeDefault() {
            String value = column.defaultValue() != null ? null : column.type().parse("6");
            return redefine(
                    "ALTER " + column.name() + (value == null ? " DROP DEFAULT" : " SET DEFAULT " + literal(value)),
                    new Column(
                            column.name(), column.type(), column.notNull(), value, column.unique(), column.checked()));
        }

        Statement toggleUnique() {
            return redefine(
                    column.unique()
                            ? "DROP CONSTRAINT u" + number
                            : "ADD CONSTRAINT u" + number + " UNIQUE (" + column.name() + ")",
                    new Column(
                            column.name(),
                            column.type(),
                            column.notNull(),
                            column.defaultValue(),
                            !column.unique(),
                            column.checked()));
        }

        Statement toggleCheck() {
            return redefine(
                    column.checked() ? "DROP CONSTRAINT k" + number : "ADD CONSTRAINT k" + number + " " + check(column),
                    new Column(
                            column.name(),
                            column.type(),
                            column.notNull(),
                            column.defaultValue(),
                            column.unique(),
                            !column.checked()));
        }

        Statement update() {
            int divisor = 1 + random.nextInt(2);
            boolean fromKey = random.nextBoolean();
            String value = value(column);
            String expression = fromKey ? "id + 9000" : literal(value);
            return statement(
                    "UPDATE %s SET %s = %s WHERE id %% %d = 0".formatted(tableName, column.name(), expression, divisor),
                    target -> target.rows().forEach((key, row) -> {
                        if (key % divisor == 0) {
                            assign(target, row, column.name(), fromKey ? Integer.toString(key + 9000) : value);
                        }
                    }));
        }

        Statement delete() {
            int remainder = random.nextInt(3);
            return statement(
                    "DELETE FROM " + tableName + " WHERE id % 3 = " + remainder,
                    target -> target.rows().keySet().removeIf(key -> key % 3 == remainder));
        }

        Statement truncate() {
            return statement("TRUNCATE " + tableName, target -> target.rows().clear());
        }
    }

    /** Returns an insert, update, delete or replacement of one row, which may fail. */
    Statement write(UndoModel model) {
        Map.Entry<Integer, Integer> reused = vacated;
        vacated = null;
        Table owner = reused == null ? null : model.tables().get(reused.getKey());
        if (reused != null && owner != null && owner.keyed() && random.nextBoolean()) {
            return owner.rows().isEmpty() || random.nextInt(4) != 0
                    ? insert(reused.getKey(), owner, reused.getValue())
                    : changeKey(reused.getKey(), owner.name(), pick(owner.rows().keySet()), reused.getValue());
        }
        Map.Entry<Integer, Table> entry = pick(model.tables().entrySet());
        Table table = entry.getValue();
        String name = table.name();
        int kind = random.nextInt(6);
        if (kind < 2 || table.rows().isEmpty()) {
            return insert(
                    entry.getKey(),
                    table,
                    table.keyed() && random.nextInt(3) == 0 ? 1 + random.nextInt(lastKey) : ++lastKey);
        }
        int key = pick(table.rows().keySet());
        if (kind == 2) {
            vacated = Map.entry(entry.getKey(), key);
            return new Statement(
                    "DELETE FROM " + name + " WHERE id = " + key,
                    entry.getKey(),
                    target -> target.table(name).rows().remove(key) == null ? 0 : 1);
        }
        if (table.keyed() && random.nextInt(6) == 0) {
            return replace(entry.getKey(), table, key);
        }
        if (table.keyed() && random.nextInt(6) == 0) {
            return changeKey(entry.getKey(), name, key, ++lastKey);
        }
        Column column = pick(table.columns().values());
        String value = value(column);
        return new Statement(
                "UPDATE %s SET %s = %s WHERE id = %d".formatted(name, column.name(), literal(value), key),
                entry.getKey(),
                target -> {
                    Map<Integer, String> row = target.table(name).rows().get(key);
                    assign(target.table(name), row == null ? new TreeMap<>() : row, column.name(), value);
                    return row == null ? 0 : 1;
                });
    }

    /** Returns the replacement of a row of a table, or any write if that has no primary key or no rows. */
    Statement reuseKey(UndoModel model, int tableNumber) {
        Table table = model.tables().get(tableNumber);
        return table == null || !table.keyed() || table.rows().isEmpty()
                ? write(model)
                : replace(tableNumber, table, pick(table.rows().keySet()));
    }

    /** Returns a statement that deletes a row and inserts another under its key, often with the same values. */
    private Statement replace(int tableNumber, Table table, int key) {
        String name = table.name();
        if (random.nextBoolean()) {
            return new Statement(
                    "WITH d AS (DELETE FROM %1$s WHERE id = %2$d RETURNING *) INSERT INTO %1$s TABLE d"
                            .formatted(name, key),
                    tableNumber,
                    target -> {
                        if (!target.table(name).rows().containsKey(key)) {
                            return 0;
                        }
                        target.moves().add(new UndoModel.Move(tableNumber, key, true));
                        return 1;
                    });
        }
        Statement insert = insert(tableNumber, table, key);
        return new Statement(
                "WITH d AS (DELETE FROM %s WHERE id = %d RETURNING id) ".formatted(name, key)
                        + insert.sql().replaceFirst("VALUES \\((.*)\\)", "SELECT $1 FROM (SELECT count(*) FROM d) n"),
                tableNumber,
                target -> {
                    target.table(name).rows().remove(key);
                    return insert.applyTo(target);
                });
    }

    private static Statement changeKey(int tableNumber, String name, int key, int newKey) {
        return new Statement("UPDATE %s SET id = %d WHERE id = %d".formatted(name, newKey, key), tableNumber, model -> {
            Map<Integer, String> row = model.table(name).rows().remove(key);
            if (row == null) {
                return 0;
            }
            require(model.table(name).rows().put(newKey, row) == null, "the key exists");
            if (newKey == key) {
                return 1;
            }
            model.moves().add(new UndoModel.Move(tableNumber, key, false));
            model.moves().add(new UndoModel.Move(tableNumber, newKey, true));
            return 1;
        });
    }

    private Statement insert(int tableNumber, Table table, int key) {
        String name = table.name();
        Map<String, @Nullable String> values = new LinkedHashMap<>();
        table.columns().values().stream()
                .filter(column -> random.nextInt(3) != 0 || (column.notNull() && column.defaultValue() == null))
                .forEach(column -> values.put(column.name(), value(column)));
        String sql = "INSERT INTO %s (id%s) VALUES (%d%s)"
                .formatted(
                        name,
                        values.keySet().stream().map(column -> ", " + column).collect(joining()),
                        key,
                        values.values().stream()
                                .map(value -> ", " + literal(value))
                                .collect(joining()));
        return new Statement(sql, tableNumber, model -> {
            Table target = model.table(name);
            Map<Integer, String> row = target.defaultRow();
            values.forEach((column, value) -> assign(target, row, column, value));
            require(target.rows().put(key, row) == null, "the key exists");
            model.moves().add(new UndoModel.Move(tableNumber, key, true));
            return 1;
        });
    }

    private static void assign(Table table, Map<Integer, String> row, String column, @Nullable String value) {
        int number = table.numberOf(column);
        put(row, number, value == null ? null : table.column(number).type().parse(value));
    }

    /** Returns a value, usually a new one. Some values fit no narrower type. */
    private @Nullable String value(Column column) {
        int value = random.nextInt(12) == 0 ? 11 + random.nextInt(lastValue - 9) : ++lastValue;
        if (!column.notNull() && random.nextInt(8) == 0) {
            return null;
        }
        if (random.nextInt(4) != 0) {
            return Integer.toString(value);
        }
        return switch (column.type()) {
            case INT -> Integer.toString(value + 100_000);
            case BIGINT -> Long.toString(value + 50_000_000_000L);
            case NUMERIC -> value + ".5";
            case SHORT_TEXT -> "x" + value % 1000;
            case TEXT -> "text" + value;
        };
    }

    private static String literal(@Nullable String value) {
        return value == null ? "NULL" : "'" + value + "'";
    }

    private <T> T pick(Collection<T> choices) {
        return List.copyOf(choices).get(random.nextInt(choices.size()));
    }
}
