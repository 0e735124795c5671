package org.tarndb.planner.calcite;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.config.CalciteConnectionConfig;
import org.apache.calcite.jdbc.CalciteSchema;
import org.apache.calcite.prepare.CalciteCatalogReader;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.sql.validate.SqlNameMatcher;
import org.apache.calcite.sql.validate.SqlNameMatchers;
import org.jspecify.annotations.Nullable;

/**
 * A catalog reader that matches names case-sensitively, except for generated column names. Calcite names an unaliased
 * expression {@code EXPR$0}, but users see and reference it as {@code expr$0}.
 */
final class TarnCatalogReader extends CalciteCatalogReader {
    TarnCatalogReader(
            CalciteSchema root,
            List<String> defaultSchema,
            RelDataTypeFactory factory,
            CalciteConnectionConfig config) {
        super(root, new NameMatcher(), List.of(defaultSchema, List.of()), factory, config);
    }

    private static final class NameMatcher implements SqlNameMatcher {
        private static final SqlNameMatcher EXACT = SqlNameMatchers.withCaseSensitive(true);

        @Override
        public @Nullable RelDataTypeField field(RelDataType rowType, String name) {
            RelDataTypeField field = EXACT.field(rowType, name);
            return field == null && name.startsWith("expr$")
                    ? EXACT.field(rowType, name.toUpperCase(Locale.ROOT))
                    : field;
        }

        @Override
        public boolean isCaseSensitive() {
            return true;
        }

        @Override
        public boolean matches(String string, String name) {
            return EXACT.matches(string, name);
        }

        @Override
        public <K extends List<String>, V> @Nullable V get(Map<K, V> map, List<String> prefix, List<String> names) {
            return EXACT.get(map, prefix, names);
        }

        @Override
        public String bestString() {
            return EXACT.bestString();
        }

        @Override
        public int frequency(Iterable<String> names, String name) {
            return EXACT.frequency(names, name);
        }

        @Override
        public Set<String> createSet() {
            return EXACT.createSet();
        }
    }
}
