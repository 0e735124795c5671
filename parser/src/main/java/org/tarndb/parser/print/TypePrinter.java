package org.tarndb.parser.print;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.type.TypeName;

/** Printer for type names. It restores the standard spellings of built-in types. */
final class TypePrinter {
    private TypePrinter() {}

    static SqlBuffer print(SqlBuffer out, TypeName type) {
        String standard = type.name().last().quoted() ? null : standardName(type);
        if (standard == null) {
            out.name(type.name());
        } else {
            out.add(standard);
        }
        return out.addIf(type.interval() != null, " " + type.interval())
                .clause("(", type.modifiers(), modifier -> out.add(modifier.toString()))
                .addIf(!type.modifiers().isEmpty(), ")")
                .addIf(type.array(), "[]");
    }

    private static @Nullable String standardName(TypeName type) {
        String name = type.name().toString();
        return switch (name) {
            case "bool" -> "BOOLEAN";
            case "int2" -> "SMALLINT";
            case "int4" -> "INTEGER";
            case "int8" -> "BIGINT";
            case "float4" -> "REAL";
            case "float8" -> "DOUBLE PRECISION";
            case "bit" -> type.modifiers().isEmpty() ? "\"bit\"" : "BIT"; // BIT means BIT(1).
            case "bpchar" -> type.modifiers().isEmpty() ? null : "CHAR";
            case "numeric", "varchar", "text", "date", "time", "timestamp", "timestamptz", "interval", "uuid" ->
                name.toUpperCase(Locale.ROOT);
            default -> null;
        };
    }
}
