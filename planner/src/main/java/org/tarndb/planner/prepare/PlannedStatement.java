package org.tarndb.planner.prepare;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.RequiredPrivileges;
import org.tarndb.planner.command.ExplainPlan;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.SnapshotSource;
import org.tarndb.planner.exec.modify.LockRows;
import org.tarndb.planner.exec.modify.ModifyScan;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.scan.AsOf;
import org.tarndb.planner.exec.scan.CountRows;
import org.tarndb.planner.exec.scan.InvertedScan;
import org.tarndb.planner.exec.scan.KeyLookup;
import org.tarndb.planner.exec.scan.PartitionScan;
import org.tarndb.planner.exec.scan.SnapshotScan;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.DmlPlan;
import org.tarndb.planner.exec.statement.ExportPlan;
import org.tarndb.planner.exec.statement.RowsPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.exec.subquery.WithSubPlans;
import org.tarndb.planner.optimizer.statistics.PlanGuards;
import org.tarndb.planner.optimizer.statistics.PlanVariants;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.view.ReadView;

/**
 * A plan and the assumptions under which it remains usable. Immutable.
 *
 * @param catalog the catalog that the plan is bound to, compared by identity
 * @param zoneConversions the places that convert between instants and local times
 * @param targets the tables in which the plan writes or locks rows
 * @param written the names of the targets, and of the views that the plan changes through triggers
 * @param sources the other tables and views that the plan names
 * @param sizes the table sizes at planning time. Applications often prepare statements before loading their tables, and
 *     a plan chosen for empty tables can be very slow for full ones.
 * @param asOfNodes the AS OF nodes, each bound to the catalog of a historical version
 * @param snapshotScans the table snapshot scans, each bound to one snapshot version
 * @param snapshotSources all table snapshots that planning opened, including those whose scans were optimized away
 * @param guards the conditions on the values of an execution. The plan must not run unless {@code variants} chooses it.
 * @param isPortable whether the plan depends only on definitions, and so also serves any catalog that {@linkplain
 *     Catalog#hasSameDefinitions has the same ones}, even in another database
 */
public record PlannedStatement(
        Catalog catalog,
        StatementPlan plan,
        Map<Integer, ColumnDef> parameterTargets,
        List<String> zoneConversions,
        List<TableDef> targets,
        List<ObjectName> written,
        List<SchemaObject> sources,
        List<TableSize> sizes,
        List<AsOf> asOfNodes,
        RequiredPrivileges privileges,
        List<SnapshotScan> snapshotScans,
        List<SnapshotSource> snapshotSources,
        List<PlanGuards.Guard> guards,
        PlanVariants<PlannedStatement> variants,
        boolean isPortable)
        implements PlanVariants.Variant, StatementContext.Tables {

    public static PlannedStatement of(
            StatementPlan plan,
            Map<Integer, ColumnDef> parameterTargets,
            ReadView view,
            List<SnapshotSource> snapshotSources,
            RequiredPrivileges privileges,
            List<PlanGuards.Guard> guards,
            PlanVariants<PlannedStatement> variants) {
        PlannedStatement planned = new PlannedStatement(
                view.catalog(),
                plan,
                parameterTargets.isEmpty() ? Map.of() : Collections.unmodifiableMap(new HashMap<>(parameterTargets)),
                new ArrayList<>(0),
                new ArrayList<>(0),
                new ArrayList<>(0),
                privileges.relationsIn(view.catalog()),
                new ArrayList<>(0),
                new ArrayList<>(0),
                privileges,
                new ArrayList<>(0),
                snapshotSources,
                guards,
                variants,
                false);
        if ((plan instanceof ExplainPlan explain ? explain.explained() : planned.executable()) instanceof DmlPlan dml) {
            planned.targets.add(dml.table());
        }
        planned.collectAssumptions(plan.operators(), view);
        for (Iterator<TableDef> targets = planned.targets.iterator(); targets.hasNext(); ) {
            TableDef table = targets.next();
            planned.written.add(table.name());
            if (view.catalog().object(table.id()) instanceof ViewDef) {
                targets.remove(); // It is a source.
            }
        }
        planned.sources.removeAll(planned.targets);
        return planned;
    }

    /** Returns a copy that is marked as portable and bound to a catalog. */
    public PlannedStatement asPortableIn(Catalog other) {
        return new PlannedStatement(
                other,
                plan,
                parameterTargets,
                zoneConversions,
                targets,
                written,
                sources,
                sizes,
                asOfNodes,
                privileges,
                snapshotScans,
                snapshotSources,
                guards,
                variants,
                true);
    }

    /** Returns this plan if it is valid for an execution, a valid copy of it for the view's catalog, or else null. */
    public @Nullable PlannedStatement reuseFor(ReadView view, StatementContext context) {
        Catalog other = view.catalog();
        PlannedStatement planned = other != catalog
                        && isPortable
                        && privileges.hasSameObjects(catalog, other)
                        && catalog.hasSameDefinitions(other)
                ? asPortableIn(other)
                : this;
        return planned.isValidFor(view, context) ? planned : null;
    }

    /** Returns the plan that accesses the database, which for COPY TO is its query. */
    public StatementPlan executable() {
        return plan instanceof ExportPlan export ? export.source() : plan;
    }

    /** Returns whether the statement is not DDL, and changes or locks only rows of temporary tables. */
    public boolean writesOnlyTemporaryTables() {
        return !((plan instanceof ExplainPlan explain ? explain.explained() : executable()) instanceof CommandPlan)
                && !written.isEmpty()
                && written.stream().allMatch(ObjectName::isTemporary);
    }

    @Override
    public boolean usesTable(long id) {
        return Stream.concat(targets.stream(), sources.stream())
                .anyMatch(used -> used instanceof TableDef && used.id() == id);
    }

    private void collectAssumptions(@Nullable Plan node, ReadView view) {
        if (node instanceof AsOf asOf) {
            asOfNodes.add(asOf); // Its inputs are skipped: historical tables never change size.
        } else if (node instanceof SnapshotScan scan) {
            snapshotScans.add(scan);
        } else if (node != null) {
            if (node instanceof LockRows lockRows) {
                lockRows.locks().recheck().tables().forEach(locked -> targets.add(locked.table()));
            } else if (node instanceof ModifyScan modify) {
                targets.add(modify.statement().table());
            }
            TableDef table = tableOf(node);
            if (table != null) {
                // No other plan is better for a statement that only looks up one row by its primary key.
                boolean ignoresSize = node instanceof PartitionScan scan
                        ? scan.lookup() != null
                        : plan instanceof TableModify modify
                                && modify.readsOneRow()
                                && !(modify.operators() instanceof WithSubPlans);
                sizes.add(new TableSize(table, ignoresSize ? TableSize.ANY : view.estimateRows(table)));
            }
            List<Plan> inputs = node instanceof PartitionScan ? List.of() : node.inputs(); // It checks them itself.
            for (int i = 0; i < inputs.size(); i++) {
                collectAssumptions(inputs.get(i), view);
            }
        }
    }

    /**
     * Returns whether the statement has the same meaning in a catalog. Migration tools alternate between DDL and queries
     * of the system views, so the plans of these queries outlast schema changes.
     */
    public boolean isBoundTo(Catalog other) {
        return catalog == other || readsSameSystemViewsIn(other);
    }

    /** Returns the current catalog if the plan is bound to it, and otherwise the plan's own. */
    public Catalog catalog(Catalog current) {
        return isBoundTo(current) ? current : catalog;
    }

    private boolean readsSameSystemViewsIn(Catalog other) {
        return plan instanceof RowsPlan
                && !plan.hasEffects()
                && asOfNodes.isEmpty()
                && !privileges.builtIns().isEmpty()
                && plan.parameterTypes().stream()
                        .flatMap(SqlType::withNestedTypes)
                        .allMatch(type -> TypeDef.addressesOf(type).isEmpty())
                && catalog.schemas().equals(other.schemas())
                && catalog.collation().equals(other.collation())
                && privileges.builtIns().stream().allMatch(resolves -> resolves.test(other));
    }

    /** Returns whether the catalog is unchanged and the tables are still roughly the same size. */
    public boolean isValidFor(ReadView view) {
        if (view.catalog() != catalog && !isBoundTo(view.catalog())) {
            return false;
        }
        for (int i = 0; i < sizes.size(); i++) {
            TableSize size = sizes.get(i);
            if (size.rows != TableSize.ANY && Plan.isOutgrown(size.rows, view.estimateRows(size.table))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Also checks the policies, historical versions and table snapshots that this execution reads, opening the
     * snapshots.
     *
     * @throws org.tarndb.storage.error.TarnException if a version is unavailable or a snapshot cannot be opened
     */
    public boolean isValidFor(ReadView view, StatementContext context) {
        return isValidFor(view)
                && privileges.hasPoliciesOf(context.session().services())
                && ((asOfNodes.isEmpty() && snapshotSources.isEmpty() && snapshotScans.isEmpty())
                        || readsSameVersions(view, context));
    }

    private boolean readsSameVersions(ReadView view, StatementContext context) {
        for (AsOf asOf : asOfNodes) {
            if (context.at(asOf.point(), view).catalog() != asOf.catalog()) {
                return false;
            }
        }
        for (SnapshotSource source : snapshotSources) {
            context.tableSnapshot(source); // Applies this session's external-access policy to a shared plan.
        }
        for (SnapshotScan scan : snapshotScans) {
            if (!scan.matches(context.tableSnapshot(scan.source()))) {
                return false;
            }
        }
        return true;
    }

    public record TableSize(TableDef table, long rows) {
        /** The size of a table whose plan does not depend on it. */
        static final long ANY = -1;
    }

    private static @Nullable TableDef tableOf(Plan plan) {
        if (plan instanceof TableScan scan) {
            return scan.table();
        }
        if (plan instanceof InvertedScan scan) {
            return scan.table();
        }
        if (plan instanceof KeyLookup lookup) {
            return lookup.table();
        }
        if (plan instanceof PartitionScan scan) {
            return scan.table();
        }
        return plan instanceof CountRows count ? count.table() : null;
    }
}
