package org.tarndb.storage.catalog;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.format.StoredAs;
import org.tarndb.storage.type.Collation;

/**
 * An expression or query in the catalog: SQL text with a {@link SqlReference} in place of each name that can change.
 * Immutable. See docs/internals/catalog.md.
 */
@StoredAs(StoredSql.Template.class)
public final class StoredSql {
    /** The character that stands for the next reference in a template. DDL rejects it in the SQL itself. */
    public static final String PLACEHOLDER = "\0";

    record Template(
            @Stored(1) String text,
            @Stored(2) List<ObjectAddress> uses,
            @Stored(3) List<SqlReference> references) implements Supplier<StoredSql> {
        Template(StoredSql sql) {
            this(sql.template.text, sql.template.uses, sql.template.references);
        }

        @Override
        public StoredSql get() {
            return new StoredSql(text, uses, references);
        }
    }

    private final Template template;

    /** The result of {@link #text()}, once computed. */
    private volatile @Nullable String text;

    /** Creates SQL from a template that has one {@link #PLACEHOLDER} for each reference. */
    public StoredSql(String template, List<ObjectAddress> uses, List<SqlReference> references) {
        this.template = new Template(template, ObjectAddress.distinct(uses), List.copyOf(references));
        this.text = references.isEmpty() ? template : null;
    }

    /** Creates SQL that uses no object. */
    public StoredSql(String text) {
        this(text, List.of(), List.of());
    }

    /** Combines statements into the body of a routine. */
    public static StoredSql join(List<StoredSql> statements) {
        return new StoredSql(
                statements.stream().map(sql -> sql.template.text).collect(Collectors.joining(";\n")),
                statements.stream().flatMap(sql -> sql.uses().stream()).toList(),
                statements.stream()
                        .flatMap(sql -> sql.template.references.stream())
                        .toList());
    }

    /** Returns stored text as it is shown to users. Its calls may then denote other overloads. */
    public static String withoutIds(String text) {
        return ComputedKey.compiler().withoutMarks(text);
    }

    /** Behaves like {@link #withoutIds} for optional text. */
    public static @Nullable String display(@Nullable String text) {
        return text == null ? null : withoutIds(text);
    }

    /**
     * Returns the comment that defines a user's collation before its name, so that an expression of a table can be
     * compiled without a catalog. Only the name of a collation can change.
     */
    public static String mark(Collation collation) {
        return "/* tarn:collation " + collation.oid() + ":" + collation.provider() + ":" + collation.nondeterministic()
                + ":" + toHex(collation.locale()) + ":" + toHex(collation.rules()) + " */ ";
    }

    /** Returns the collation that a {@link #mark} defines, given the fields in the mark, its schema and its name. */
    public static CollationDef collationOf(String fields, List<String> name) {
        String[] mark = fields.split(":", -1);
        return new CollationDef(new Collation(
                Long.parseLong(mark[0]),
                name.get(0),
                name.get(1),
                mark[1],
                fromHex(mark[3]),
                fromHex(mark[4]),
                Boolean.parseBoolean(mark[2]),
                "",
                false));
    }

    private static String toHex(String text) {
        return HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String fromHex(String hex) {
        return new String(HexFormat.of().parseHex(hex), StandardCharsets.UTF_8);
    }

    /**
     * Returns the SQL with the schema-qualified names that the references had when they were last resolved, and with
     * the ID of each called routine.
     */
    public String text() {
        String result = text;
        if (result == null) {
            String[] parts = template.text.split(PLACEHOLDER, -1);
            StringBuilder sql = new StringBuilder(parts[0]);
            int omitted = -1; // The row constructor whose current value belongs to a dropped field
            for (int i = 1; i < parts.length; i++) {
                SqlReference reference = template.references.get(i - 1);
                if (reference instanceof SqlReference.Delimiter next
                        && (omitted < 0 || omitted == next.constructor())) {
                    omitted = next.current() == null ? next.constructor() : -1;
                }
                sql.append(omitted < 0 ? reference.sql() + parts[i] : "");
            }
            result = sql.toString();
            text = result;
        }
        return result;
    }

    /**
     * Returns the objects and columns that the SQL depends on. A column of the table that contains the SQL has the ID
     * 0, because CREATE TABLE binds expressions before the table has an ID.
     */
    public List<ObjectAddress> uses() {
        return template.uses;
    }

    /** Returns the columns that an expression of a table reads. */
    public List<ColumnDef> columns(TableDef table) {
        List<ColumnDef> columns = new ArrayList<>();
        for (ObjectAddress used : uses()) {
            if (used.kind() == ObjectKind.COLUMN && used.id() == 0) {
                columns.add(table.columns().get(table.ordinalOfNumber(used.part())));
            }
        }
        return columns;
    }

    /** Returns whether the SQL identifies anything by ID. */
    public boolean hasReferences() {
        return !template.references.isEmpty();
    }

    /** Returns whether the SQL seems to name an object without a reference, as it did in catalog version 7. */
    public boolean mayLackReferences() {
        if (hasReferences() || template.text.isEmpty()) {
            return false;
        }
        for (ObjectAddress used : uses()) {
            if (used.kind() != ObjectKind.EXTENSION || template.text.contains(".")) {
                return true;
            }
        }
        return template.text.startsWith("nextval('") || template.text.contains("' AS reg");
    }

    public boolean callsRoutines() {
        for (ObjectAddress used : uses()) {
            if (used.kind().isRoutine()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the SQL with the current names, which is this instance if none has changed. */
    public StoredSql resolve(NameSource names) {
        if (template.references.isEmpty()) {
            return this;
        }
        Set<String> claimed = new HashSet<>();
        Predicate<String> claim = name -> !mentions(name) && claimed.add(name);
        List<SqlReference> current = new ArrayList<>();
        for (SqlReference reference : template.references) {
            current.add(reference.resolve(names, claim));
        }
        return current.equals(template.references) ? this : new StoredSql(template.text, uses(), current);
    }

    /** Returns whether the SQL may use a name for a column, a FROM item or a parameter. */
    private boolean mentions(String name) {
        return hasWord(template.text, name.replace("\"", "\"\""), false)
                || template.references.stream()
                        .anyMatch(reference -> reference instanceof SqlReference.Alias alias && alias.hasLabel(name));
    }

    /**
     * Returns whether a word occurs anywhere in SQL. A lexer would miss some, because a routine may assemble a
     * statement from strings that end in the middle of a token.
     */
    public static boolean hasWord(String text, String word, boolean ignoresCase) {
        return Pattern.compile("(?<!\\w)" + Pattern.quote(word) + "(?!\\w)", ignoresCase ? Pattern.CASE_INSENSITIVE : 0)
                .matcher(text)
                .find();
    }

    /** Returns a copy of an expression for a table whose columns have other numbers. */
    public StoredSql withAddresses(UnaryOperator<ObjectAddress> mapper) {
        return new StoredSql(
                template.text,
                uses().stream().map(mapper).toList(),
                template.references.stream()
                        .map(reference -> reference instanceof SqlReference.Name name
                                ? new SqlReference.Name(
                                        mapper.apply(name.address()), name.ofSchema(), name.inLiteral(), name.current())
                                : reference)
                        .toList());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StoredSql sql && template.equals(sql.template);
    }

    @Override
    public int hashCode() {
        return template.text.hashCode();
    }

    @Override
    public String toString() {
        return text();
    }
}
