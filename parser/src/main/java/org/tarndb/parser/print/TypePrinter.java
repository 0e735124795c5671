package org.tarndb.parser.print;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.type.IntervalQualifier;
import org.tarndb.parser.ast.type.TypeName;

/** Printer for type names and interval qualifiers. */
final class TypePrinter {

    private TypePrinter() {}

    static SqlBuffer print(SqlBuffer out, TypeName type) {
        out.add(type.kind().name());
        arguments(out, type.precision(), type.scale());
        if (type.interval() != null) {
            print(out.add(" "), type.interval());
        }
        return out.addIf(type.withTimeZone(), " WITH TIME ZONE");
    }

    static SqlBuffer print(SqlBuffer out, IntervalQualifier qualifier) {
        out.add(qualifier.start().name());
        if (qualifier.end() == null) {
            return arguments(out, qualifier.precision(), qualifier.fractionalPrecision());
        }
        arguments(out, qualifier.precision(), null);
        out.add(" TO ").add(qualifier.end().name());
        return arguments(out, qualifier.fractionalPrecision(), null);
    }

    private static SqlBuffer arguments(SqlBuffer out, @Nullable Integer first, @Nullable Integer second) {
        if (first == null) {
            return out;
        }
        return out.add("(" + first + (second == null ? "" : ", " + second) + ")");
    }
}
