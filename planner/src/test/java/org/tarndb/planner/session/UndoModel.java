package org.tarndb.planner.session;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tables as plain maps, and the three-way merge that undoes a migration of them. The model shares no code with the
 * engine. Tables and columns have numbers, which survive a change of the name.
 */
record UndoModel(TreeMap<Integer, Table> tables, List<Move> moves) {
    /**
     * A committed change of a row's primary key, with the number of its table and the earlier key.
     *
     * @param isArrival whether an inserted or moved row has instead taken this key
     */
    record Move(int table, int key, boolean isArrival) {}

    /** The model's counterpart of a SQL error. */
    static final class Rejected extends RuntimeException {
        private static final long serialVersionUID = 1;

        Rejected(String reason) {
            super(reason, null, false, false);
        }
    }

    enum Type {
        INT("integer"),
        BIGINT("bigint"),
        NUMERIC("numeric(14,1)"),
        SHORT_TEXT("character varying(4)"),
        TEXT("text");

        final String sql;

        Type(String sql) {
            this.sql = sql;
        }

        boolean isText() {
            return this == SHORT_TEXT || this == TEXT;
        }

        /** Converts a quoted literal that is assigned to a column. */
        String parse(String text) {
            require(
                    switch (this) {
                        case INT -> text.matches("\\d{1,9}");
                        case BIGINT -> text.matches("\\d+");
                        case NUMERIC -> text.matches("\\d+(\\.\\d)?");
                        case SHORT_TEXT -> text.length() <= 4;
                        case TEXT -> true;
                    },
                    "a value does not fit its type");
            return this == NUMERIC ? new BigDecimal(text).setScale(1).toString() : text;
        }

        /** Converts like an explicit cast, which rounds and truncates. */
        String cast(Type from, String value) {
            if (this == SHORT_TEXT) {
                return value.substring(0, Math.min(4, value.length()));
            }
            return parse(
                    from == NUMERIC && (this == INT || this == BIGINT)
                            ? new BigDecimal(value)
                                    .setScale(0, RoundingMode.HALF_UP)
                                    .toString()
                            : value);
        }
    }

    /** @param checked whether a constraint rejects the values that end in 7 */
    record Column(
            String name,
            Type type,
            boolean notNull,
            @Nullable String defaultValue,
            boolean unique,
            boolean checked) {}

    /**
     * @param keyed whether the column {@code id} is the primary key; its values are distinct in any case
     * @param rows the values that are not null, by {@code id} and column
     */
    record Table(
            String name, boolean keyed, TreeMap<Integer, Column> columns, TreeMap<Integer, Map<Integer, String>> rows) {
        Table copy(String newName) {
            Table copy = new Table(newName, keyed, new TreeMap<>(columns), new TreeMap<>());
            rows.forEach((key, row) -> copy.rows.put(key, new TreeMap<>(row)));
            return copy;
        }

        int numberOf(String column) {
            return columns.keySet().stream()
                    .filter(number -> column(number).name().equals(column))
                    .findFirst()
                    .orElseThrow(() -> new Rejected("no such column"));
        }

        Column column(int number) {
            return Objects.requireNonNull(columns.get(number));
        }

        Map<Integer, String> defaultRow() {
            Map<Integer, String> row = new TreeMap<>();
            columns.forEach((number, column) -> put(row, number, column.defaultValue()));
            return row;
        }
    }

    UndoModel copy() {
        UndoModel copy = new UndoModel(new TreeMap<>(), new ArrayList<>(moves));
        tables.forEach((number, table) -> copy.tables.put(number, table.copy(table.name())));
        return copy;
    }

    Table table(String name) {
        return tables.values().stream()
                .filter(table -> table.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new Rejected("no such table"));
    }

    void checkConstraints() {
        for (Table table : tables.values()) {
            table.columns().forEach((number, column) -> {
                Set<String> seen = new HashSet<>();
                for (Map<Integer, String> row : table.rows().values()) {
                    String value = row.get(number);
                    require(value != null || !column.notNull(), "a row has no value for a NOT NULL column");
                    require(value == null || seen.add(value) || !column.unique(), "a unique value is repeated");
                    require(value == null || !value.endsWith("7") || !column.checked(), "a check is violated");
                }
            });
        }
    }

    /** Returns the numbers of the tables and columns whose definitions or values differ from those of another state. */
    Set<Integer> differences(UndoModel other) {
        Set<Integer> numbers = new TreeSet<>();
        for (int number : union(tables, other.tables)) {
            Table one = tables.get(number);
            Table two = other.tables.get(number);
            if (one == null || two == null || !one.name().equals(two.name())) {
                numbers.add(number);
                continue;
            }
            for (int column : union(one.columns(), two.columns())) {
                if (!Objects.equals(one.columns().get(column), two.columns().get(column))
                        || one.rows().entrySet().stream().anyMatch(row -> {
                            Map<Integer, String> counterpart = two.rows().get(row.getKey());
                            return counterpart != null
                                    && !Objects.equals(row.getValue().get(column), counterpart.get(column));
                        })) {
                    numbers.add(column);
                }
            }
        }
        return numbers;
    }

    /** The undo of the migration from {@code before} to {@code after}. It throws {@link Rejected} if it must refuse. */
    static final class Merge {
        /** The cases in which the rule permits both the merge and a refusal. */
        final List<String> doubts = new ArrayList<>();

        final UndoModel result = new UndoModel(new TreeMap<>(), new ArrayList<>());

        private record Key(int table, int id) {}

        /** The keys of the migration's result that newer rows have taken. */
        private final Set<Key> reused = new HashSet<>();

        Merge(UndoModel before, UndoModel after, UndoModel now) {
            result.moves.addAll(now.moves);
            for (int i = before.moves.size(); i < after.moves.size(); i++) {
                Table table = before.tables.get(now.moves.get(i).table);
                if (table != null && table.rows().containsKey(now.moves.get(i).key)) {
                    result.moves.set(i, new Move(-1, 0, true)); // The undo returns the earlier row.
                }
            }
            followRows(now.moves.subList(after.moves.size(), now.moves.size()), before, after);
            for (int number : union(before.tables, after.tables, now.tables)) {
                Table table =
                        mergeTable(number, before.tables.get(number), after.tables.get(number), now.tables.get(number));
                if (table != null) {
                    result.tables.put(number, table.copy(table.name()));
                }
            }
            result.checkConstraints();
        }

        private void checkMove(int key, @Nullable Table before, @Nullable Table after) {
            Map<Integer, String> oldRow = before == null ? null : before.rows().get(key);
            Map<Integer, String> row = after == null ? null : after.rows().get(key);
            if (before != null && oldRow != null && row != null) {
                require(
                        before.columns().keySet().stream()
                                .allMatch(number -> Objects.equals(oldRow.get(number), row.get(number))),
                        "a damaged row has got another key");
                doubts.add("a row that the migration may have written has got another key");
            }
        }

        /** Finds the rows that have another key, and the keys that have another row. An arrival ends each move. */
        private void followRows(List<Move> moves, UndoModel before, UndoModel after) {
            Key newRow = new Key(-1, 0);
            Map<Key, Key> origins = new HashMap<>();
            Set<Key> away = new HashSet<>();
            Key moving = newRow;
            for (Move move : moves) {
                Key key = new Key(move.table, move.key);
                if (move.isArrival) {
                    origins.put(key, moving);
                    away.remove(key.equals(moving) ? key : newRow);
                    moving = newRow;
                } else {
                    moving = origins.getOrDefault(key, key);
                    away.add(moving);
                }
            }
            away.forEach(key -> checkMove(key.id, before.tables.get(key.table), after.tables.get(key.table)));
            origins.forEach((key, origin) -> {
                Table table = after.tables.get(key.table);
                if (!key.equals(origin) && table != null && table.rows().containsKey(key.id)) {
                    reused.add(key);
                } else if (key.equals(origin)) {
                    doubts.add("a row may have had another key when the script checked it");
                }
            });
        }

        private @Nullable Table mergeTable(
                int table, @Nullable Table before, @Nullable Table after, @Nullable Table now) {
            if (before == null && after != null && now != null && !after.equals(now)) {
                require(after.rows().entrySet().containsAll(now.rows().entrySet()), "a new table has later writes");
                doubts.add("a new table has only lost rows");
                return null;
            }
            if (before == null || after == null || now == null) {
                return definition(before, after, now);
            }
            Table merged = new Table(
                    Objects.requireNonNull(definition(before.name(), after.name(), now.name())),
                    now.keyed(),
                    new TreeMap<>(),
                    new TreeMap<>());
            for (int number : union(before.columns(), after.columns(), now.columns())) {
                put(
                        merged.columns(),
                        number,
                        definition(
                                before.columns().get(number),
                                after.columns().get(number),
                                now.columns().get(number)));
            }
            if (mayHaveChangedKeys(before, after, now)) {
                doubts.add("a row may have got another key");
            }
            for (int key : union(before.rows(), now.rows())) {
                put(
                        merged.rows(),
                        key,
                        mergeRow(key, reused.contains(new Key(table, key)), before, after, now, merged));
            }
            return merged;
        }

        /** No migration changes a key, but the engine cannot always tell that from the versions. */
        private static boolean mayHaveChangedKeys(Table before, Table after, Table now) {
            return !after.rows().keySet().equals(before.rows().keySet())
                    && after.rows().entrySet().stream()
                            .anyMatch(row -> !row.getValue().equals(now.rows().get(row.getKey()))
                                    && !row.getValue().equals(before.rows().get(row.getKey())));
        }

        private static <T> @Nullable T definition(@Nullable T before, @Nullable T after, @Nullable T now) {
            if (Objects.equals(before, after) || Objects.equals(before, now)) {
                return now;
            }
            require(Objects.equals(after, now), "a later migration has changed the same definition");
            return before;
        }

        private @Nullable Map<Integer, String> mergeRow(
                int key, boolean isReused, Table before, Table after, Table now, Table merged) {
            boolean isNewer = isReused
                    && !(Objects.equals(before.rows().get(key), after.rows().get(key))
                            && before.columns().equals(after.columns()));
            Map<Integer, String> oldRow = isNewer ? null : before.rows().get(key);
            Map<Integer, String> newRow = isNewer ? null : after.rows().get(key);
            Map<Integer, String> row = now.rows().get(key);
            if (row == null) {
                if (oldRow == null || newRow != null) {
                    return null;
                }
                return build(
                        merged,
                        number -> before.columns().containsKey(number)
                                ? convert(oldRow.get(number), before.column(number), merged.column(number))
                                : merged.column(number).defaultValue());
            }
            if (oldRow == null && newRow != null) {
                if (after.columns().keySet().stream()
                        .filter(now.columns()::containsKey)
                        .allMatch(number -> isUnchanged(number, after, newRow, now, row))) {
                    return null;
                }
                doubts.add("an inserted row has been updated");
            } else if (oldRow != null && newRow == null) {
                doubts.add("the key of a deleted row has been used again");
            }
            now.columns().forEach((number, column) -> {
                String value = row.get(number);
                String migrated = newRow == null ? column.defaultValue() : newRow.get(number);
                if (!merged.columns().containsKey(number) && !Objects.equals(value, migrated)) {
                    require(value == null, "a new column has later writes");
                    doubts.add("a new column has been set to null");
                } else if (!merged.columns().containsKey(number)
                        && newRow == null
                        && !Objects.equals(value, valueOfOlderRows(after, number))) {
                    doubts.add("a new row has another default than the older rows");
                }
            });
            return build(merged, number -> {
                boolean existed =
                        oldRow != null && newRow != null && before.columns().containsKey(number);
                if (!now.columns().containsKey(number)) {
                    return oldRow != null && existed
                            ? oldRow.get(number)
                            : merged.column(number).defaultValue();
                }
                if (oldRow != null
                        && newRow != null
                        && existed
                        && after.columns().containsKey(number)
                        && !isUnchanged(number, before, oldRow, after, newRow)
                        && isUnchanged(number, after, newRow, now, row)) {
                    return convert(oldRow.get(number), before.column(number), merged.column(number));
                }
                return convert(row.get(number), now.column(number), merged.column(number));
            });
        }

        private static @Nullable String valueOfOlderRows(Table table, int number) {
            return table.rows().isEmpty()
                    ? "unknown"
                    : table.rows().firstEntry().getValue().get(number);
        }

        private static boolean isUnchanged(
                int number, Table earlier, Map<Integer, String> earlierRow, Table later, Map<Integer, String> row) {
            return earlier.column(number).type() == later.column(number).type()
                    && Objects.equals(earlierRow.get(number), row.get(number));
        }

        private static Map<Integer, String> build(Table table, Function<Integer, @Nullable String> values) {
            Map<Integer, String> row = new TreeMap<>();
            table.columns().keySet().forEach(number -> put(row, number, values.apply(number)));
            return row;
        }

        /** Converts a value without rounding or truncating it. */
        private @Nullable String convert(@Nullable String value, Column from, Column to) {
            if (value == null || from.type() == to.type()) {
                return value;
            }
            String converted = to.type().cast(from.type(), value);
            require(
                    to.type().isText()
                            ? converted.equals(value)
                            : new BigDecimal(converted).compareTo(new BigDecimal(value)) == 0,
                    "a value does not fit its type");
            if (from.type().isText() && !converted.equals(value)) {
                doubts.add("a number changes its notation");
            }
            return converted;
        }
    }

    static <V> void put(Map<Integer, V> map, int key, @Nullable V value) {
        map.compute(key, (unused, old) -> value);
    }

    static void require(boolean condition, String reason) {
        if (!condition) {
            throw new Rejected(reason);
        }
    }

    @SafeVarargs
    private static Set<Integer> union(Map<Integer, ?>... maps) {
        Set<Integer> keys = new TreeSet<>();
        for (Map<Integer, ?> map : maps) {
            keys.addAll(map.keySet());
        }
        return keys;
    }

    /** Returns the definitions and the rows, in the form that {@link UndoModelTest} reads from a database. */
    Map<String, List<String>> contents() {
        Map<String, List<String>> contents = new TreeMap<>();
        for (Table table : tables.values()) {
            List<String> lines = new ArrayList<>(List.of("[id, integer, " + table.keyed() + ", false]"));
            Set<String> constraints = new TreeSet<>();
            table.columns().forEach((number, column) -> {
                lines.add(List.of(column.name(), column.type().sql, column.notNull(), column.defaultValue() != null)
                        .toString());
                constraints.add(column.unique() ? "[u" + number + "]" : "");
                constraints.add(column.checked() ? "[k" + number + "]" : "");
            });
            constraints.remove("");
            lines.addAll(constraints);
            table.rows()
                    .forEach((key, row) -> lines.add(Stream.concat(
                                    Stream.of(key.toString()),
                                    table.columns().keySet().stream().map(number -> row.getOrDefault(number, "")))
                            .reduce((left, right) -> left + "," + right)
                            .map(text -> "[(" + text + ")]")
                            .orElseThrow()));
            contents.put(table.name(), lines);
        }
        return contents;
    }
}
