package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.query.SelectItem;

/** An INSERT, UPDATE, DELETE or MERGE. */
public sealed interface DmlStatement extends Statement permits Insert, Update, Delete, Merge {
    QualifiedName table();

    @Nullable
    Identifier alias();

    List<SelectItem> returning();
}
