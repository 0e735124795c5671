package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.TableReference.TableAlias;

/** An INSERT, UPDATE, DELETE or MERGE. */
public sealed interface DmlStatement extends Statement permits Insert, Update, Delete, Merge {
    QualifiedName table();

    /** Returns whether ONLY precedes the table. */
    default boolean only() {
        return false;
    }

    /** Returns the alias, which has column names only in stored SQL. */
    @Nullable
    TableAlias alias();

    List<SelectItem> returning();
}
