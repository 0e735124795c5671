package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.parser.print.SqlRewriter;
import org.tarndb.parser.script.ScriptSplitter;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A rewriter that adapts a view's query to a changed table or view. It changes only the FROM items, using aliases to
 * preserve the names that the rest of the query uses: {@code t} becomes {@code renamed AS t ("old_column")}. See
 * {@link TableAlias#preservesNames}.
 */
record RelationChange(SchemaObject before, SchemaObject after, String viewSql) implements SqlRewriter {
    /**
     * Returns a rewriter that renames the qualifiers of columns instead of adding an alias. Falls back on the alias
     * if the view mentions the new name, or the old name in any other role.
     */
    SqlRewriter withoutAlias() {
        String oldName = before.name().name();
        if (oldName.equals(after.name().name()) || isMentioned(after.name().name())) {
            return this;
        }
        SqlRewriter renamer = new SqlRewriter() {
            @Override
            public NamedTable table(NamedTable table) {
                NamedTable renamed = RelationChange.this.table(table);
                TableAlias alias = renamed.alias();
                boolean unnamed = table.alias() == null
                        || (table.alias().preservesNames()
                                && table.alias().name().text().equals(oldName));
                if (renamed.equals(table) || alias == null || !unnamed) {
                    return renamed;
                }
                return renamed.with(
                        renamed.name(),
                        alias.columns().isEmpty()
                                ? null
                                : new TableAlias(renamed.name().last(), alias.columns(), alias.position()));
            }

            @Override
            public QualifiedName column(QualifiedName name) {
                return name.parts().size() == 2 && name.texts().get(0).equals(oldName)
                        ? new QualifiedName(List.of(Identifiers.of(after.name().name()), name.last()), name.position())
                        : name;
            }
        };
        return ScriptSplitter.split(viewSql).stream()
                        .anyMatch(statement ->
                                mentions(SqlPrinter.rewrite(new SqlParser().parse(statement.text()), renamer), oldName))
                ? this
                : renamer;
    }

    @Override
    public NamedTable table(NamedTable table) {
        if (!table.name()
                .texts()
                .equals(ObjectReferences.qualified(before.name()).texts())) {
            return table;
        }
        TableAlias alias = table.alias();
        Identifier name = alias == null ? table.name().last() : alias.name();
        List<Identifier> columns = columnAliases(alias == null ? List.of() : alias.columns());
        boolean needsAlias =
                !columns.isEmpty() || !name.text().equals(after.name().name());
        if (alias != null && !alias.columns().isEmpty() && !alias.preservesNames() && !columns.isEmpty()) {
            columns.set(0, Identifiers.of(columns.get(0).text()));
        }
        return table.with(
                ObjectReferences.qualified(after.name()),
                needsAlias ? new TableAlias(name, columns, table.position()) : null);
    }

    /** Renames the target of a routine's statement. It has no column aliases, so most changes are rejected. */
    @Override
    public QualifiedName target(QualifiedName name) {
        if (!name.texts().equals(ObjectReferences.qualified(before.name()).texts())) {
            return name;
        }
        boolean changesNames = IntStream.range(0, after.columns().size()).anyMatch(i -> {
            String column = after.columns().get(i).name();
            int old = before.ordinalOfNumber(after.columnNumber(i));
            return old < 0
                    ? isMentioned(column)
                    : !before.columns().get(old).name().equals(column);
        });
        if (changesNames || !before.name().name().equals(after.name().name())) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "cannot change the names of " + before.describe()
                                    + " because a routine modifies it in BEGIN ATOMIC")
                    .withHint("Drop the routine first, and create it again afterward.");
        }
        return ObjectReferences.qualified(after.name());
    }

    private List<Identifier> columnAliases(List<Identifier> oldAliases) {
        List<Identifier> aliases = new ArrayList<>();
        int needed = 0;
        for (int i = 0; i < after.columns().size(); i++) {
            String name = after.columns().get(i).name();
            int old = before.ordinalOfNumber(after.columnNumber(i));
            String alias = old < 0
                    ? unusedName(name)
                    : old < oldAliases.size()
                            ? oldAliases.get(old).text()
                            : before.columns().get(old).name();
            aliases.add(new Identifier(alias, true, Position.NONE));
            needed = alias.equals(name) ? needed : i + 1;
        }
        return aliases.subList(0, needed);
    }

    /** Returns an alias for a new column that matches no name in the view and takes no part in a natural join. */
    private String unusedName(String column) {
        String name = column;
        for (int i = 1;
                isMentioned(name) || (i == 1 ? viewSql.contains(" NATURAL ") : after.ordinalOf(name) >= 0);
                i++) {
            name = column + "_unused" + i;
        }
        return name;
    }

    private boolean isMentioned(String name) {
        return mentions(viewSql, name);
    }

    private static boolean mentions(String sql, String name) {
        return Pattern.compile("(?<!\\w)" + Pattern.quote(name.replace("\"", "\"\"")) + "(?!\\w)")
                .matcher(sql)
                .find();
    }

    /** Rejects renaming a column that a view may select from a row value, because no alias preserves a field name. */
    static void rejectFieldSelection(SchemaObject view, String column) {
        SqlPrinter.rewrite(
                new SqlParser().parse(Objects.requireNonNull(view.query()).text()), new SqlRewriter() {
                    @Override
                    public Expression expression(Expression expression) {
                        if (expression instanceof FieldSelection selection
                                && selection.field() != null
                                && selection.field().text().equals(column)) {
                            throw new TarnException(
                                            ErrorCode.FEATURE_NOT_SUPPORTED,
                                            "cannot rename column \"" + column + "\" because " + view.describe()
                                                    + " selects it from a row value")
                                    .withHint("Drop the view, rename the column, and recreate the view.");
                        }
                        return expression;
                    }
                });
    }
}
