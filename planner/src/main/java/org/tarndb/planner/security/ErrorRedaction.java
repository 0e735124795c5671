package org.tarndb.planner.security;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.parser.ast.statement.Refresh;
import org.tarndb.parser.ast.statement.Reindex;
import org.tarndb.parser.ast.statement.ReindexAll;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.RequiredPrivileges;
import org.tarndb.planner.analyzer.RequiredPrivileges.Requirement;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Removal of row values and the statements of other users from errors. */
public final class ErrorRedaction {
    /** The SQLSTATEs of concurrency and corruption errors, whose details may quote rows or statements. */
    private static final Pattern REVEALING = Pattern.compile("(40|XX)...|55P03");

    /** The SQLSTATEs of failed expressions and conversions, whose messages may quote the value. */
    private static final Pattern DATA_ERROR = Pattern.compile("(22|38)...|54000");

    private ErrorRedaction() {}

    /**
     * Removes the values of rows that a user may not read, and the statements of other users. The result has no cause,
     * because a cause would still hold them.
     *
     * @param statement the failed statement, or null for a commit
     */
    public static TarnException forUser(
            TarnException error,
            Authorizer user,
            @Nullable Statement statement,
            RequiredPrivileges privileges,
            NameResolver names) {
        String state = error.code().sqlState();
        String message = error.primaryMessage();
        boolean showsDetail = true;
        if (error.code() == ErrorCode.LOCK_NOT_AVAILABLE || error.code() == ErrorCode.INTERRUPTED) {
            message = message.replaceFirst("(?s)(?<= lock) on .*", "");
            showsDetail = false;
        } else if (DATA_ERROR.matcher(state).matches()
                && (statement instanceof Reindex
                        || statement instanceof ReindexAll
                        || (statement instanceof Refresh refresh && !owns(names.find(refresh.name()), user))
                        || changesHiddenRows(user, privileges)
                        || (privileges.requirements().isEmpty() && !ownsSubject(error, user)))) {
            return error.withoutMessage();
        } else if (DATA_ERROR.matcher(state).matches()) {
            showsDetail = privileges.requirements().stream().noneMatch(required -> isHiddenTarget(required, user));
        } else if (ErrorCategory.of(error) == ErrorCategory.CONSTRAINT) {
            showsDetail = (statement instanceof AlterTable || statement instanceof CreateIndex)
                    ? ownsSubject(error, user)
                    : canReadModifiedTables(user, privileges);
        } else if (REVEALING.matcher(state).matches()) {
            showsDetail = false;
        }
        return error.wrap(error.code(), message)
                .withDetail(showsDetail ? error.detail() : null)
                .withoutCause();
    }

    private static boolean owns(@Nullable SchemaObject object, Authorizer user) {
        return object != null && user.owns(ObjectAddress.of(object));
    }

    /** Returns false if an error of DDL or of a commit concerns a table that the user cannot read. */
    private static boolean ownsSubject(TarnException error, Authorizer user) {
        TarnException.Subject subject = error.subject();
        SchemaObject table = subject == null || subject.schema() == null || subject.table() == null
                ? null
                : user.catalog().object(new ObjectName(subject.schema(), subject.table()));
        return table == null || user.seesValuesInErrors(table.id());
    }

    private static boolean isHiddenTarget(Requirement required, Authorizer user) {
        return required.privilege() != Privilege.SELECT && !user.canReadAll(required.object());
    }

    /** Returns whether checks, generated columns or index expressions may run on rows that the user cannot read. */
    private static boolean changesHiddenRows(Authorizer user, RequiredPrivileges privileges) {
        Set<SchemaObject> tables = new HashSet<>();
        for (Requirement required : privileges.requirements()) {
            if (required.privilege() == Privilege.UPDATE || required.privilege() == Privilege.DELETE) {
                addWithReferencing(required.object(), user.catalog(), ErrorRedaction::changesRows, tables);
            }
        }
        return tables.stream().anyMatch(table -> !user.canReadAll(table));
    }

    private static boolean changesRows(ForeignKeyDef key) {
        return Stream.of(key.onDelete(), key.onUpdate())
                .anyMatch(action -> action != ReferentialAction.NO_ACTION && action != ReferentialAction.RESTRICT);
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
        return !tables.isEmpty() && tables.stream().allMatch(user::canReadAll);
    }

    /** Adds a table and all tables that reference it, directly or indirectly. */
    static void addWithReferencing(SchemaObject table, Catalog catalog, Set<SchemaObject> tables) {
        addWithReferencing(table, catalog, key -> true, tables);
    }

    private static void addWithReferencing(
            SchemaObject table, Catalog catalog, Predicate<ForeignKeyDef> follows, Set<SchemaObject> tables) {
        if (tables.add(table) && table instanceof TableDef stored) {
            catalog.withPartitions(stored).stream()
                    .flatMap(level -> catalog.referencesToRowsOf(level).stream())
                    .filter(reference -> follows.test(reference.key())
                            && reference.table().parentPart(reference.key().id()) == null)
                    .forEach(reference -> addWithReferencing(reference.table(), catalog, follows, tables));
        }
    }
}
