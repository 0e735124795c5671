package org.tarndb.liquibase;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import liquibase.change.Change;
import liquibase.change.DbmsTargetedChange;
import liquibase.changelog.ChangeSet;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.database.DatabaseList;
import liquibase.exception.SetupException;
import liquibase.precondition.Precondition;
import liquibase.precondition.PreconditionLogic;
import liquibase.precondition.core.DBMSPrecondition;
import org.jspecify.annotations.Nullable;

/** A check of a change log's {@code dbms} filters, which Liquibase matches against the one name {@code postgresql}. */
final class DbmsFilters {
    static final String TARN = "tarn";
    static final String POSTGRESQL = "postgresql";

    private DbmsFilters() {}

    /**
     * Makes the name {@code tarn} match in preconditions. Rejects any other filter that relies on it, because Liquibase
     * has dropped such change sets while parsing, and includes some filters in checksums.
     */
    static void check(DatabaseChangeLog changeLog) throws SetupException {
        rename(changeLog.getPreconditions());
        for (ChangeSet changeSet : changeLog.getSkippedChangeSets()) {
            check(changeSet.getDbmsSet(), changeSet);
        }
        for (ChangeSet changeSet : changeLog.getChangeSets()) {
            check(changeSet.getDbmsSet(), changeSet);
            rename(changeSet.getPreconditions());
            for (var visitor : changeSet.getSqlVisitors()) {
                check(visitor.getApplicableDbms(), changeSet);
            }
            for (Change change : Stream.concat(
                            changeSet.getChanges().stream(), changeSet.getRollback().getChanges().stream())
                    .toList()) {
                if (change instanceof DbmsTargetedChange targeted) {
                    check(DatabaseList.toDbmsSet(targeted.getDbms()), changeSet);
                }
            }
        }
    }

    private static void rename(@Nullable Precondition condition) {
        if (condition instanceof DBMSPrecondition dbms && dbms.getType() != null) {
            dbms.setType(dbms.getType().replace(TARN, POSTGRESQL));
        } else if (condition instanceof PreconditionLogic logic) {
            logic.getNestedPreconditions().forEach(DbmsFilters::rename);
        }
    }

    private static void check(@Nullable Collection<String> filter, Object source) throws SetupException {
        if (filter == null) {
            return;
        }
        List<String> intended =
                filter.stream().map(name -> name.replace(TARN, POSTGRESQL)).toList();
        if (DatabaseList.definitionMatches(filter, POSTGRESQL, true)
                != DatabaseList.definitionMatches(intended, POSTGRESQL, true)) {
            throw new SetupException("The dbms filter " + filter + " in " + source
                    + " has no effect on Tarn, whose name in filters is postgresql. Use that name, or a context.");
        }
    }
}
