package org.tarndb.planner.command.plpgsql;

import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.DomainConversion;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.Routines;
import org.tarndb.planner.exec.modify.RowExpr;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.function.Coercions;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.type.TypeKind;

/**
 * The conversion of values to a declared type, including the checks of its domain. A value is converted through its text
 * form if there is no assignment cast. Not thread-safe.
 */
final class Converter {
    private final ColumnDef declaration;
    private final SqlType type;
    private final NameResolver names;
    private final boolean isUserType;
    private final DomainConversion domains;
    private @Nullable List<Converter> fields;

    // The most recent result of forSource, and the catalog that it was chosen for, if any.
    private Converter version = this;
    private @Nullable Catalog versionCatalog;

    // The method for the most recent source type.
    private @Nullable SqlType source;
    private boolean isIdentity;
    private boolean hasCast;
    private @Nullable RowExpr lookup;

    Converter(ColumnDef declaration, NameResolver names) {
        this.declaration = declaration;
        this.type = declaration.type();
        this.names = names;
        this.isUserType =
                type.baseType().compositeDef() != null || type.baseType().kind() == TypeKind.ENUM;
        this.domains = new DomainConversion(declaration);
    }

    private BindContext binding() {
        return BindContext.of(names.catalog(), names.path());
    }

    /** Returns the position of a field in a row type, or -1. */
    static int fieldIndex(SqlType row, String name) {
        for (int i = 0; row.kind() == TypeKind.ROW && i < row.fields().size(); i++) {
            if (row.fields().get(i).name().equals(name)) {
                return i;
            }
        }
        return -1;
    }

    ColumnDef declaration() {
        return declaration;
    }

    SqlType type() {
        return type;
    }

    /**
     * Returns the converter to the version of the type that suits a value. A type can change while a routine runs, so a
     * row keeps its own version, and any other value gets that of {@link Frame#lastCatalog}.
     */
    @SuppressWarnings("ReferenceEquality") // Catalogs are compared by identity.
    Converter forSource(SqlType from, Frame frame) {
        Catalog catalog = frame.lastCatalog;
        if (!isUserType || catalog == null) {
            return this;
        }
        if (from.isVersionOf(type)) {
            if (from.equals(type)) {
                return this;
            }
            if (!from.equals(version.type)) {
                version = new Converter(declaration.withType(from), names);
                versionCatalog = null;
            }
        } else if (catalog != versionCatalog) {
            SqlType current = TypeDef.refresh(type, catalog);
            version = current == type ? this : new Converter(declaration.withType(current), names);
            versionCatalog = catalog;
        }
        return version;
    }

    /** Converts a value to this version of the type, by way of the one that suits the value. */
    @Nullable
    Object convert(@Nullable Object value, SqlType from, SqlType.@Nullable Domain domain, Frame frame) {
        Converter first = forSource(from, frame);
        Object result = first.convertDirectly(value, from, domain, frame);
        return first.equals(this) ? result : Casts.cast(result, first.type, type);
    }

    /** Converts a value for which {@link #forSource} has returned this converter. */
    @SuppressWarnings("ReferenceEquality") // An equal type only repeats the choice of the method.
    @Nullable
    Object convertDirectly(@Nullable Object value, SqlType from, SqlType.@Nullable Domain domain, Frame frame) {
        if (from != source) {
            chooseMethod(from);
        }
        Object result = value == null || isIdentity ? value : cast(value, from, frame);
        // The conversion of a row has checked its fields.
        return domains.check(
                result, from.kind() == TypeKind.ROW && type.kind() == TypeKind.ROW ? type : from, domain, frame);
    }

    private void chooseMethod(SqlType from) {
        isIdentity = type.kind() == TypeKind.ROW
                ? from.equals(type)
                : Casts.isIdentity(from, type) && type.kind() != TypeKind.CHAR;
        hasCast = Coercions.isAllowed(from, type, Coercions.Context.ASSIGNMENT);
        lookup = (hasCast || from.kind().isCharacter()) && type.baseType().kind() == TypeKind.OID_ALIAS
                ? new RowExpr(binding().coercer().coerce(new ColumnRef(0, from, true), type))
                : null;
        source = from;
    }

    private @Nullable Object cast(Object value, SqlType from, Frame frame) {
        if (type.kind() == TypeKind.ROW && from.kind() == TypeKind.ROW) {
            return convertFields(SqlType.elements(value), from.fields(), frame);
        }
        if (lookup != null) {
            return lookup.evaluate(column -> value, frame);
        }
        ZoneId zone = frame.session().zone();
        TextStyle style = frame.session().style();
        return hasCast
                ? Casts.assign(value, from, type, zone, style)
                : type.parse(from.format(value, zone, style), zone, style);
    }

    /** Converts fields by position. Missing ones are NULL, and extra ones are dropped. */
    private List<@Nullable Object> convertFields(List<@Nullable Object> values, List<SqlType.Field> from, Frame frame) {
        if (fields == null) {
            fields = type.fields().stream()
                    .map(field -> new Converter(ColumnDef.of(field), names))
                    .toList();
        }
        @Nullable Object[] row = new @Nullable Object[fields.size()];
        for (int i = 0; i < row.length; i++) {
            row[i] = i < from.size()
                    ? fields.get(i)
                            .convert(
                                    values.get(i),
                                    from.get(i).type(),
                                    from.get(i).domain(),
                                    frame)
                    : fields.get(i).convert(null, SqlType.UNKNOWN, null, frame);
        }
        return Arrays.asList(row);
    }

    /** Throws DATATYPE_MISMATCH if a modifier, which {@link #requireSameTypes} ignores, would change a returned row. */
    static void requireFit(@Nullable Object row, SqlType actual, SqlType expected, String message) {
        int misfit = Routines.firstMisfit(row, actual, expected);
        if (misfit >= 0) {
            throw mismatch(
                    message,
                    misfit,
                    actual.fields().get(misfit).type(),
                    expected.fields().get(misfit).type());
        }
    }

    private static TarnException mismatch(String message, int column, SqlType from, SqlType to) {
        return new TarnException(ErrorCode.DATATYPE_MISMATCH, message)
                .withDetail("Column " + (column + 1) + " has type " + from + " instead of " + to + ".");
    }

    /** Throws DATATYPE_MISMATCH unless the columns of a result have the expected types, apart from their modifiers. */
    static void requireSameTypes(List<SqlType.Field> actual, List<SqlType.Field> expected, String message) {
        if (actual.size() != expected.size()) {
            throw new TarnException(ErrorCode.DATATYPE_MISMATCH, message)
                    .withDetail("Expected " + expected.size() + " columns but got " + actual.size() + ".");
        }
        for (int i = 0; i < actual.size(); i++) {
            SqlType from = actual.get(i).type();
            SqlType to = expected.get(i).type();
            if (from.kind() != to.kind()
                    || from.baseType().kind() != to.baseType().kind()
                    || !Coercions.isAllowed(from, to, Coercions.Context.ASSIGNMENT)) {
                throw mismatch(message, i, from, to);
            }
        }
    }
}
