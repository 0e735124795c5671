package org.tarndb.storage.catalog;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.CompositeDef;
import org.tarndb.storage.type.EnumDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A part of {@link StoredSql} that refers to the catalog by ID. Its component {@code current} caches the result of the
 * last lookup, so that a definition can be compiled without a catalog. The other components never change.
 */
public sealed interface SqlReference {
    /**
     * Returns the reference with the current names.
     *
     * @param claim reserves a name for a column that is newer than the SQL, or returns false if the SQL uses the name
     */
    SqlReference resolve(NameSource names, Predicate<String> claim);

    @Nullable
    String current();

    /** Returns the text that replaces the placeholder. */
    default String sql() {
        return Objects.requireNonNull(current());
    }

    private static String quote(String name) {
        return ComputedKey.compiler().quote(name);
    }

    private static @Nullable CompositeDef rowType(long id, NameSource names) {
        SchemaObject object = names.object(id);
        return object == null ? null : object.rowType().compositeDef();
    }

    /**
     * The unqualified name of an object, a column, an index, a key or a schema.
     *
     * @param ofSchema whether the name is that of the object's schema
     * @param inLiteral whether the name is inside a string, as in {@code nextval('public.ids')}
     */
    @Stored(1)
    record Name(
            @Stored(1) ObjectAddress address,
            @Stored(2) boolean ofSchema,
            @Stored(3) boolean inLiteral,
            @Stored(4) String current)
            implements SqlReference {
        @Override
        public Name resolve(NameSource names, Predicate<String> claim) {
            String name = lookUp(names);
            return name.equals(current) ? this : new Name(address, ofSchema, inLiteral, name);
        }

        private String lookUp(NameSource names) {
            if (address.kind() == ObjectKind.SCHEMA) {
                List<String> schemas = names.schemasAt(address);
                return schemas.size() == 1 ? schemas.get(0) : current;
            }
            SchemaObject object = names.object(address.id());
            if (object == null) {
                return current;
            }
            if (address.kind() == ObjectKind.COLUMN) {
                int ordinal = object.ordinalOfNumber(address.part());
                return ordinal < 0 ? current : object.columns().get(ordinal).name();
            }
            if (!ofSchema && (address.kind() == ObjectKind.INDEX || address.kind() == ObjectKind.CONSTRAINT)) {
                TableDef table = (TableDef) object;
                IndexDef index = address.part() == ForeignKeyDef.PRIMARY_KEY
                        ? table.primaryKeyIndex()
                        : table.index(address.part());
                return index == null ? current : index.name();
            }
            return ofSchema ? object.name().schema() : object.name().name();
        }

        @Override
        public String sql() {
            boolean called = address.kind().isRoutine() && !ofSchema;
            return inLiteral ? quote(current).replace("'", "''") : (called ? mark(address.id()) : "") + quote(current);
        }

        /** Returns the comment that selects a routine among the overloads of a called name. */
        public static String mark(long routine) {
            return "/* tarn:id " + routine + " */ ";
        }
    }

    /**
     * The content of a string literal that has enum labels or fields, possibly inside arrays and rows.
     *
     * @param type the version of the type that maps the labels and fields in {@code written} to their IDs
     */
    @Stored(2)
    record Constant(
            @Stored(1) SqlType type,
            @Stored(2) String written,
            @Stored(3) String current) implements SqlReference {
        /** Creates the reference for a literal. That of a single label omits the enum's other labels. */
        public static Constant of(SqlType type, String text) {
            if (type.kind() != TypeKind.ENUM) {
                return new Constant(type, text, text);
            }
            EnumDef all = type.enumDef();
            List<Long> key = List.of(all.keys().get(all.positionOf(text)));
            return new Constant(
                    SqlType.enumOf(new EnumDef(all.id(), all.schema(), all.name(), List.of(text), key)), text, text);
        }

        @Override
        public Constant resolve(NameSource names, Predicate<String> claim) {
            SqlType latest = latest(type, names);
            if (latest == null) {
                return this;
            } else if (latest.equals(type) && TypeDef.usedBy(List.of(type)).isEmpty()) {
                return new Constant(type, written, written);
            }
            byte[] value = type.encode(type.parse(written, ZoneOffset.UTC));
            return new Constant(type, written, latest.format(latest.decode(value, 0, value.length), ZoneOffset.UTC));
        }

        /**
         * Returns the type with the current labels and fields. Returns null if a type or a label is not found, as in a
         * read snapshot that is older than the SQL.
         */
        private static @Nullable SqlType latest(SqlType type, NameSource names) {
            CompositeDef row = type.compositeDef();
            if (type.kind() == TypeKind.ENUM) {
                return names.object(type.enumDef().id()) instanceof TypeDef found
                                && found.definition()
                                        .keys()
                                        .containsAll(type.enumDef().keys())
                        ? found.type()
                        : null;
            } else if (type.kind() == TypeKind.ARRAY && !type.isVector()) {
                SqlType element = latest(type.element(), names);
                return element == null ? null : SqlType.array(element);
            } else if (row == null) {
                return type;
            }
            // The catalog may not yet have refreshed the types that the row type embeds.
            List<SqlType> types = row.fields().stream()
                    .flatMap(field -> Stream.ofNullable(latest(field.type(), names)))
                    .toList();
            CompositeDef found = rowType(row.id(), names);
            if (found == null || types.size() < row.fields().size()) {
                return null;
            }
            List<SqlType.Field> fields = new ArrayList<>();
            for (SqlType.Field field : found.fields()) {
                int old = row.positionOf(found.numberOf(fields.size()));
                fields.add(old < 0 ? field : new SqlType.Field(field.name(), types.get(old), field.domain()));
            }
            return SqlType.composite(new CompositeDef(
                    found.id(), found.kind(), found.schema(), found.name(), fields, found.droppedNumbers()));
        }

        @Override
        public String sql() {
            return current.replace("'", "''");
        }
    }

    /**
     * The text before a value in a constructor of a named row type, or after the last value. It gives newer fields the
     * value NULL. If its field has been dropped, the template is omitted up to the constructor's next delimiter.
     *
     * @param constructor the number that distinguishes the constructor from those that it contains
     * @param number the number of the field that follows, or that would follow the last one
     * @param current null if the field has been dropped
     */
    @Stored(4)
    record Delimiter(
            @Stored(1) int constructor,
            @Stored(2) long type,
            @Stored(3) int number,
            @Stored(4) boolean last,
            @Stored(value = 5, nullable = true) @Nullable String current)
            implements SqlReference {
        @Override
        public Delimiter resolve(NameSource names, Predicate<String> claim) {
            CompositeDef row = rowType(type, names);
            if (row == null) {
                return this;
            }
            int position = row.positionOf(number);
            String text = last
                    ? IntStream.range(0, row.fields().size())
                            .filter(i -> row.numberOf(i) >= number)
                            .mapToObj(i -> (i == 0 ? "" : ", ") + "/* tarn:added */ NULL")
                            .collect(Collectors.joining())
                    : position < 0 ? null : position == 0 ? "" : ", ";
            return new Delimiter(constructor, type, number, last, text);
        }
    }

    /**
     * An item of the select list that fixes the columns of an aliased join. Once its column has been dropped, it is
     * NULL, which the parser removes together with its alias.
     */
    @Stored(5)
    record Listed(
            @Stored(1) ObjectAddress column,
            @Stored(2) String written,
            @Stored(3) String current) implements SqlReference {
        @Override
        public Listed resolve(NameSource names, Predicate<String> claim) {
            SchemaObject object = names.object(column.id());
            boolean dropped = object != null && object.droppedColumnNumbers().contains((int) column.part());
            return new Listed(column, written, dropped ? "NULL" : written);
        }
    }

    /**
     * The AS clause of a FROM item or an output. It keeps the names by which the rest of the query refers to the item
     * and its columns, like {@code RangeTblEntry.eref} in PostgreSQL. It is empty while those are the item's own names.
     *
     * @param implied the name that the item has without an alias, or null if it always needs one
     * @param written how many of the names the user wrote, counting from the item's
     * @param hidesNewColumns whether even a name that the query does not mention can matter, as in a natural join
     */
    @Stored(3)
    record Alias(
            @Stored(value = 1, nullable = true) @Nullable Name implied,
            @Stored(2) String name,
            @Stored(3) List<Columns> columns,
            @Stored(4) int written,
            @Stored(5) boolean hidesNewColumns,
            @Stored(6) String current)
            implements SqlReference {
        /**
         * The comment that precedes the names that the user has not written. It is repeated before the first column,
         * so that the parser can distinguish the columns of an alias from those of an INSERT.
         */
        private static final String MARK = "/* tarn:former-names */ ";

        /**
         * Consecutive columns of a FROM item.
         *
         * @param id the object whose columns they are, or 0 if they cannot change
         * @param labels the names by column number, with an empty one for a column that was already dropped
         */
        public record Columns(@Stored(1) long id, @Stored(2) List<String> labels) {
            /** Returns the columns of an object, the first of which have aliases. */
            public static Columns of(SchemaObject object, List<String> aliases) {
                List<String> labels = new ArrayList<>(aliases);
                object.columns().stream().skip(aliases.size()).forEach(column -> labels.add(column.name()));
                object.droppedColumnNumbers().forEach(number -> labels.add(number - 1, ""));
                return new Columns(object.hasRowType() ? object.id() : 0, List.copyOf(labels));
            }
        }

        boolean hasLabel(String label) {
            return columns.stream().anyMatch(group -> group.labels.contains(label));
        }

        @Override
        public Alias resolve(NameSource names, Predicate<String> claim) {
            List<String> aliases = new ArrayList<>(List.of(name));
            int shown = Math.min(1, written); // The written names whose columns still exist
            int needed = implied != null && implied.lookUp(names).equals(name) ? 0 : 1;
            int position = 1;
            for (Columns group : columns) {
                SchemaObject object = group.id == 0 ? null : names.object(group.id);
                List<Integer> dropped = object == null ? List.of() : object.droppedColumnNumbers();
                int count =
                        object == null ? group.labels.size() : object.columns().size() + dropped.size();
                for (int number = 1, ordinal = 0; number <= count; number++) {
                    String label = number <= group.labels.size() ? group.labels.get(number - 1) : "";
                    boolean isWritten = !label.isEmpty() && position++ < written;
                    if (object == null ? !label.isEmpty() : !dropped.contains(number)) {
                        String own = object == null
                                ? ""
                                : object.columns().get(ordinal++).name();
                        label = label.isEmpty() ? labelOfNewColumn(own, claim) : label;
                        aliases.add(label);
                        shown = isWritten ? aliases.size() : shown;
                        needed = label.equals(own) ? needed : aliases.size();
                    }
                }
            }
            String clause = clause(aliases.subList(0, Math.max(shown, needed)), shown);
            return new Alias(implied, name, columns, written, hidesNewColumns, clause);
        }

        private String labelOfNewColumn(String own, Predicate<String> claim) {
            if (!hidesNewColumns && claim.test(own)) {
                return own;
            }
            int suffix = 1;
            while (!claim.test("unused_" + suffix)) {
                suffix++;
            }
            return "unused_" + suffix;
        }

        private static String clause(List<String> aliases, int written) {
            StringBuilder sql = new StringBuilder();
            for (int i = 0; i < aliases.size(); i++) {
                sql.append(i == 0 ? " AS " : i == 1 ? " (" : ", ")
                        .append(i == written || (i == 1 && written == 0) ? MARK : "")
                        .append(quote(aliases.get(i)));
            }
            return sql + (aliases.size() > 1 ? ")" : "");
        }
    }
}
