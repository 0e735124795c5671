package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.ColumnTuning;
import org.tarndb.parser.ast.statement.ColumnTuning.Kind;
import org.tarndb.planner.catalog.PgTuning;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.error.ErrorCode;

/** Converter between the clauses that tune a column and its {@linkplain ColumnDef#tuning stored settings}. */
final class ColumnTunings {
    private static final int MAX_STATISTICS = 10_000;

    private ColumnTunings() {}

    /** Validates a clause and returns the column's settings after it. */
    static List<String> apply(DdlContext ddl, ColumnDef column, ColumnTuning node) {
        List<String> settings = new ArrayList<>(column.tuning());
        if (node.kind() == Kind.PARAMETERS) {
            node.parameters()
                    .forEach(option -> settings.removeIf(old -> PgTuning.kindOf(old) == Kind.PARAMETERS
                            && old.startsWith(option.name().text() + "=")));
            settings.addAll(IndexOptions.parameters(
                    "column",
                    node.parameters().stream()
                            .filter(option -> !option.isReset())
                            .toList()));
            return settings;
        }
        if (node.kind() == Kind.STATISTICS && column.generation() == ColumnDef.Generation.VIRTUAL) {
            throw errorAt(
                    node,
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "cannot alter statistics on virtual generated column \"" + column.name() + "\"");
        }
        settings.removeAll(PgTuning.only(settings, node.kind()));
        String value = node.value() == null
                ? null
                : node.kind() == Kind.STATISTICS
                        ? target(ddl, node, Integer.parseInt(node.value()))
                        : method(column, node, node.value());
        if (value != null) {
            settings.add(node.kind().name().toLowerCase(Locale.ROOT) + "=" + value);
        }
        return settings;
    }

    private static @Nullable String target(DdlContext ddl, ColumnTuning node, int target) {
        if (target < -1) {
            throw errorAt(node, ErrorCode.INVALID_PARAMETER_VALUE, "statistics target " + target + " is too low");
        }
        if (target > MAX_STATISTICS) {
            ddl.session().services().warn("lowering statistics target to " + MAX_STATISTICS);
        }
        return target == -1 ? null : Integer.toString(Math.min(target, MAX_STATISTICS));
    }

    /** Validates a storage mode or a compression method. Returns null for the default. */
    private static @Nullable String method(ColumnDef column, ColumnTuning node, String text) {
        boolean storage = node.kind() == Kind.STORAGE;
        String value = storage ? text.toLowerCase(Locale.ROOT) : text;
        if (value.equals("default")) {
            return null;
        }
        boolean valid = value.matches(storage ? "plain|external|extended|main" : "pglz|lz4");
        if (PgTuning.storage(column.type()) == 'p' && (!storage || (valid && !value.equals("plain")))) {
            throw errorAt(
                    node,
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "column data type " + column.type()
                            + (storage ? " can only have storage PLAIN" : " does not support compression"));
        }
        if (!valid) {
            throw errorAt(
                    node,
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "invalid " + (storage ? "storage type" : "compression method") + " \"" + text + "\"");
        }
        return value;
    }

    /** Returns the actions of ALTER TABLE or ALTER INDEX that restore the settings of a column. */
    static Stream<String> actions(String column, List<String> settings) {
        return settings.stream()
                .map(setting -> " ALTER " + column + " SET "
                        + (PgTuning.kindOf(setting) == Kind.PARAMETERS
                                ? "(" + setting.replace("=", " = '") + "')"
                                : setting.replace('=', ' ').toUpperCase(Locale.ROOT)));
    }
}
