package org.tarndb.planner.security;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Passwords;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.analyzer.RequiredPrivileges;
import org.tarndb.planner.analyzer.RequiredPrivileges.Requirement;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Removal of passwords, row values and the statements of other users from errors. */
public final class ErrorRedaction {
    /** The SQLSTATEs of constraint, concurrency and corruption errors, whose details may quote rows or statements. */
    private static final Pattern REVEALING = Pattern.compile("(23|40|XX)...|55P03");

    private ErrorRedaction() {}

    /** Replaces a parse error, which may quote any token, if the statement contains a password. */
    public static TarnException withoutPassword(TarnException error, String sql) {
        if (Passwords.redact(sql).equals(sql)) {
            return error;
        }
        return error.code() == ErrorCode.FEATURE_NOT_SUPPORTED
                ? new TarnException(error.code(), error.primaryMessage())
                : new TarnException(error.code(), "syntax error in a statement that contains a password")
                        .withHint("Write the password as a string: CREATE USER name PASSWORD 'text'.");
    }

    /**
     * Removes a revealing detail. A constraint violation keeps its detail if the user may read all tables involved.
     *
     * @param statement the failed statement, or null for a commit
     */
    public static TarnException forUser(
            TarnException error, Authorizer user, @Nullable Statement statement, RequiredPrivileges privileges) {
        String state = error.code().sqlState();
        boolean ownsTable = statement instanceof AlterTable || statement instanceof CreateIndex;
        if (state.startsWith("23") && (ownsTable || canReadModifiedTables(user, privileges))) {
            return error;
        }
        return REVEALING.matcher(state).matches() || error.code() == ErrorCode.INTERRUPTED
                ? error.withDetail(null)
                : error;
    }

    private static boolean canReadModifiedTables(Authorizer user, RequiredPrivileges privileges) {
        Set<SchemaObject> tables = new HashSet<>();
        Set<SchemaObject> referencing = new HashSet<>();
        for (Requirement required : privileges.requirements()) {
            if (required.privilege() == Privilege.INSERT) {
                tables.add(required.object());
            } else if (required.privilege() != Privilege.SELECT) {
                addWithReferencing(required.object(), user.catalog(), referencing);
            }
        }
        tables.addAll(referencing);
        return !tables.isEmpty() && tables.stream().allMatch(table -> user.has(table, Privilege.SELECT));
    }

    /** Adds a table and all tables that reference it, directly or indirectly. */
    static void addWithReferencing(SchemaObject table, Catalog catalog, Set<SchemaObject> tables) {
        if (tables.add(table)) {
            catalog.referencesTo(table.id())
                    .forEach(reference -> addWithReferencing(reference.table(), catalog, tables));
        }
    }
}
