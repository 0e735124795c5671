package org.tarndb.planner.catalog;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.ColumnTuning.Kind;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/** The statistics and storage settings of a column, which are stored as a list of {@code name=value}. */
public final class PgTuning {
    private PgTuning() {}

    /** Returns the settings of some kinds. */
    public static List<String> only(List<String> tuning, Kind... kinds) {
        return tuning.stream()
                .filter(setting -> List.of(kinds).contains(kindOf(setting)))
                .toList();
    }

    public static Kind kindOf(String setting) {
        return setting.startsWith("n_distinct")
                ? Kind.PARAMETERS
                : Kind.valueOf(setting.substring(0, setting.indexOf('=')).toUpperCase(Locale.ROOT));
    }

    /** Returns the value of a setting, or null if it has its default. */
    public static @Nullable String value(List<String> tuning, Kind kind) {
        List<String> found = only(tuning, kind);
        return found.isEmpty() ? null : found.get(0).substring(kind.name().length() + 1);
    }

    /** Returns {@code pg_type.typstorage}. */
    public static char storage(SqlType type) {
        if (TypeOids.length(type) != -1
                || type.isVector()
                || type.kind() == TypeKind.TSQUERY
                || type.equals(SystemType.GTSVECTOR)) {
            return 'p';
        }
        return type.kind() == TypeKind.DECIMAL || type.kind().isNetwork() ? 'm' : 'x';
    }

    /** Returns {@code pg_attribute.attstorage}. */
    public static char storage(SqlType type, List<String> tuning) {
        String mode = value(tuning, Kind.STORAGE);
        return mode == null ? storage(type) : mode.equals("extended") ? 'x' : mode.charAt(0);
    }
}
