package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Identifier;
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
 * preserve the names that the rest of the query uses: {@code t} becomes {@code renamed AS t (old_column)}. See
 * {@link TableAlias#written}.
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
                if (renamed.equals(table)
                        || alias == null
                        || alias.written() > 0
                        || !alias.name().text().equals(oldName)) {
                    return renamed;
                }
                return renamed.with(
                        renamed.name(),
                        alias.columns().isEmpty()
                                ? null
                                : new TableAlias(renamed.name().last(), alias.columns(), 0, alias.position()));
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
        TableAlias alias = Objects.requireNonNullElse(
                table.alias(), new TableAlias(table.name().last(), List.of(), 0, table.position()));
        List<Identifier> columns = new ArrayList<>();
        int written = Math.min(1, alias.written());
        int needed = 0;
        for (int i = 0; i < after.columns().size(); i++) {
            String name = after.columns().get(i).name();
            int old = before.ordinalOfNumber(after.columnNumber(i));
            String kept = old < 0
                    ? unusedName(name)
                    : old < alias.columns().size()
                            ? alias.columns().get(old).text()
                            : before.columns().get(old).name();
            columns.add(Identifiers.of(kept));
            written += old >= 0 && old + 1 < alias.written() ? 1 : 0;
            needed = kept.equals(name) && i + 1 >= written ? needed : i + 1;
        }
        boolean needsAlias = written > 0
                || needed > 0
                || !alias.name().text().equals(after.name().name());
        return table.with(
                ObjectReferences.qualified(after.name()),
                needsAlias
                        ? new TableAlias(alias.name(), columns.subList(0, needed), written, table.position())
                        : null);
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

    /** Returns whether stored statements contain a natural join, or a column name without a qualifier. */
    static boolean mayCapture(String sql, String column) {
        boolean[] found = {sql.contains(" NATURAL ")};
        SqlRewriter finder = new SqlRewriter() {
            @Override
            public QualifiedName column(QualifiedName name) {
                found[0] |= name.texts().equals(List.of(column));
                return name;
            }
        };
        ScriptSplitter.split(sql).forEach(part -> SqlPrinter.rewrite(new SqlParser().parse(part.text()), finder));
        return found[0];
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
