package org.tarndb.planner.undo;

import static org.tarndb.parser.Identifiers.quote;
import static org.tarndb.parser.print.SqlPrinter.quoteLiteral;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.command.ddl.DdlGenerator;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The SQL expressions that compare and convert values. */
final class Values {
    /** The kinds whose values are equal only if they are identical. */
    private static final Set<TypeKind> EXACT = EnumSet.of(
            TypeKind.BOOLEAN,
            TypeKind.SMALLINT,
            TypeKind.INTEGER,
            TypeKind.BIGINT,
            TypeKind.VARCHAR,
            TypeKind.TEXT,
            TypeKind.BYTEA,
            TypeKind.DATE,
            TypeKind.TIME,
            TypeKind.TIMESTAMP,
            TypeKind.TIMESTAMP_WITH_TIME_ZONE,
            TypeKind.UUID);

    private Values() {}

    static String of(String alias, ColumnDef column) {
        return alias + "." + quote(column.name());
    }

    /** Returns the condition that two values are identical. It tells 1.0 from 1.00, and works for every type. */
    static String same(String first, String second, SqlType type) {
        return compare(first, " IS NOT DISTINCT FROM ", second, type);
    }

    static String differs(String first, String second, SqlType type) {
        return compare(first, " IS DISTINCT FROM ", second, type);
    }

    /** Returns whether the equal values of a type are identical. */
    static boolean isExact(SqlType type) {
        return Collation.of(type).isDefault()
                && (EXACT.contains(type.kind())
                        || (type.kind() == TypeKind.CHAR && type.precision() != SqlType.UNSPECIFIED));
    }

    private static String compare(String first, String operator, String second, SqlType type) {
        String identity = isExact(type)
                ? "%s"
                : type.kind() == TypeKind.CHAR // A cast would remove the trailing spaces.
                        ? "ARRAY[%s]::text COLLATE \"C\""
                        : Collation.of(type).isDefault() ? "%s::text" : "%s::text COLLATE \"C\"";
        return identity.formatted(first) + operator + identity.formatted(second);
    }

    /** Returns the expressions that identify a row. */
    static List<String> key(String alias, TableDef table) {
        return table.hasPrimaryKey()
                ? Lists.map(
                        table.primaryKey(), ordinal -> of(alias, table.columns().get(ordinal)))
                : List.of("tarn_row_key(" + alias + ".ctid)");
    }

    static boolean isUserDefined(SqlType type) {
        return !TypeDef.addressesOf(type).isEmpty();
    }

    /** Returns the text of a value, in the form in which another type accepts it if it fits. */
    static String text(String value, SqlType from, SqlType to) {
        if (to.kind().isInteger() && from.kind() == TypeKind.DECIMAL) {
            return "trim_scale(" + value + ")::text";
        }
        if (to.kind().isInteger() && from.kind() == TypeKind.BOOLEAN) {
            return value + "::integer::text";
        }
        return from.equals(SqlType.TEXT) ? value : value + "::text";
    }

    /** Returns the name of a type for a cast. */
    static String cast(SqlType type) {
        return "::" + DdlGenerator.type(Collation.DEFAULT.applyTo(type));
    }

    /**
     * Returns the condition that converting a value would fail or lose information, or null if it never loses any
     * without failing.
     */
    static @Nullable String misfit(String value, SqlType from, SqlType to) {
        String text = text(value, from, to);
        if (to.kind() == TypeKind.ENUM) {
            return text + " <> ALL (ARRAY["
                    + String.join(", ", Lists.map(to.enumDef().labels(), label -> quoteLiteral(label))) + "]::text[])";
        }
        if ((Casts.isIdentity(from, to) && !from.equals(to))
                || to.equals(SqlType.TEXT)
                || isUserDefined(to.baseType())) {
            return null;
        }
        String back = text(text + cast(to), to, from);
        return "CASE WHEN " + value + " IS NULL THEN false"
                + "\n        WHEN NOT " + isValid(text, to) + " THEN true"
                + "\n        WHEN NOT " + isValid(back, from) + " THEN true"
                + "\n        ELSE "
                + (from.kind() == TypeKind.DECIMAL
                        ? back + cast(from) + " <> " + value
                        : differs(back + cast(from), value, from))
                + " END";
    }

    private static String isValid(String text, SqlType type) {
        return "pg_input_is_valid(" + text + ", " + quoteLiteral(cast(type).substring(2)) + ")";
    }
}
