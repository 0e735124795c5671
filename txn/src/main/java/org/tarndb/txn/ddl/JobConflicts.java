package org.tarndb.txn.ddl;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.AccessControl;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.Dependency;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The checks that keep other DDL from invalidating a job's cut-over. A job holds no locks until then. */
public final class JobConflicts {
    private JobConflicts() {}

    /** Throws OBJECT_IN_USE if a table has a job. */
    public static void requireNoJob(TableDef table) {
        if (table.jobs().hasAny()) {
            throw conflict(table);
        }
    }

    /** Throws OBJECT_IN_USE if the difference between two catalogs affects a job that both contain. */
    public static void check(Catalog before, Catalog after) {
        for (TableDef table : after.tablesWithJobs()) {
            TableDef old = before.table(table.id());
            if ((old != table && (old == null || old.jobs().hasAny()))
                    || hasNewDependent(before, after, ObjectAddress.of(table))
                    || table.jobs().stream().anyMatch(job -> affects(before, after, job))) {
                throw conflict(table);
            }
        }
    }

    private static boolean hasNewDependent(Catalog before, Catalog after, ObjectAddress object) {
        // A table may have thousands of partitions, and the caller may hold the commit latch.
        Map<ObjectAddress, Set<Dependency>> old = new HashMap<>();
        return Stream.concat(Stream.of(object), after.partsOf(object).stream())
                .flatMap(part -> after.dependentsOf(part).stream())
                .anyMatch(edge -> edge.dependent().id() != 0 // A publication follows any change.
                        && !old.computeIfAbsent(edge.referenced(), part -> new HashSet<>(before.dependentsOf(part)))
                                .contains(edge));
    }

    private static boolean affects(Catalog before, Catalog after, JobDef job) {
        JobDef.Completion completion = job.completion();
        return completion != null
                && (completion.names().stream().anyMatch(name -> after.isNameInUse(name) && !before.isNameInUse(name))
                        || Stream.concat(completion.lockedIds().stream(), completion.usedIds().stream())
                                .anyMatch(id -> !isCompatible(before.object(id), after.object(id)))
                        || completion.lockedIds().stream()
                                .map(after::object)
                                // The cut-over may drop a view or a sequence.
                                .filter(object -> object != null && !(object instanceof TableDef))
                                .anyMatch(object -> hasNewDependent(before, after, ObjectAddress.of(object)))
                        || affectsAccess(before.access(), after.access(), job.target(), completion));
    }

    /** Returns whether the owners and privileges that a cut-over assigns, as to a new sequence, become outdated. */
    private static boolean affectsAccess(
            AccessControl before, AccessControl after, TableDef table, JobDef.Completion completion) {
        if (before == after) {
            return false;
        }
        Map<ObjectAddress, Acl> assigned = new HashMap<>();
        for (CatalogChange change : CatalogChange.decode(completion.changes())) {
            if (change instanceof CatalogChange.SetAcl set) {
                assigned.put(set.address(), set.acl());
            }
        }
        ObjectAddress address = ObjectAddress.of(table);
        return before.acl(address).owner() != after.acl(address).owner()
                || assigned.keySet().stream()
                        .anyMatch(object -> !before.acl(object).equals(after.acl(object)))
                || assigned.values().stream()
                        .flatMap(acl -> acl.users().stream())
                        .anyMatch(id -> before.user(id) != null && after.user(id) == null);
    }

    /** Returns whether an object is unchanged, apart from new indexes of a table. */
    private static boolean isCompatible(@Nullable SchemaObject before, @Nullable SchemaObject after) {
        return before instanceof TableDef old && after instanceof TableDef table
                ? table.hasSameDefinition(old)
                        && table.indexes().containsAll(old.indexes())
                        && table.foreignKeys().containsAll(old.foreignKeys())
                : Objects.equals(before, after);
    }

    private static TarnException conflict(TableDef table) {
        return new TarnException(ErrorCode.OBJECT_IN_USE, table.describe() + " is being altered online")
                .withDetail("The statement would change the table, or an object that its new definition needs.")
                .withHint("Wait for the job to finish, or cancel it.");
    }
}
