package org.tarndb.planner.command.snapshot;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.statement.ExpireSnapshots;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.parser.ast.statement.Retention;
import org.tarndb.planner.analyzer.DoubledOptions;
import org.tarndb.planner.analyzer.Locations;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.snapshot.ExpiredSnapshots;
import org.tarndb.txn.snapshot.RetentionPolicy;
import org.tarndb.txn.snapshot.SnapshotLocation;
import org.tarndb.txn.snapshot.SnapshotProvider;
import org.tarndb.txn.snapshot.Snapshots;

/**
 * The plan for EXPIRE SNAPSHOTS, which returns one row that summarizes the deleted data.
 *
 * @param versions the number of versions to keep, or null to keep only the latest
 * @param age the period for which versions are kept, or null for no age-based retention
 * @param orphansOlderThan the minimum age of orphan files to delete, or null for the default
 */
record ExpireSnapshotsPlan(
        SnapshotLocation location,
        @Nullable CommandValue versions,
        @Nullable CommandValue age,
        @Nullable CommandValue orphansOlderThan)
        implements CommandPlan {
    private static final List<ResultColumn> COLUMNS = List.of(
            ListRows.number("versions"),
            ListRows.number("files"),
            ListRows.number("bytes"),
            ListRows.number("orphans"));
    private static final String ORPHANS_OLDER_THAN = "orphans_older_than";

    static ExpireSnapshotsPlan of(ExpireSnapshots node) {
        DoubledOptions.refuse(node.options());
        Retention retain = node.retain();
        Expression versions = retain.versions();
        Expression age = retain.age();
        List<Option> locationOptions = new ArrayList<>(node.options());
        locationOptions.removeIf(ExpireSnapshotsPlan::isOrphanAge);
        return new ExpireSnapshotsPlan(
                Locations.of(node.location(), locationOptions),
                versions == null ? null : CommandValue.number("number of versions to retain", versions),
                age == null ? null : CommandValue.interval("retention period", age),
                orphanAge(node.options()));
    }

    private static boolean isOrphanAge(Option option) {
        return option.name().text().equalsIgnoreCase(ORPHANS_OLDER_THAN);
    }

    private static @Nullable CommandValue orphanAge(List<Option> options) {
        for (Option option : options) {
            if (isOrphanAge(option) && !(option.value() instanceof DefaultValue)) {
                return CommandValue.interval("option \"" + ORPHANS_OLDER_THAN + "\"", option.value());
            }
        }
        return null;
    }

    @Override
    public List<ResultColumn> columns() {
        return COLUMNS;
    }

    @Override
    public List<SqlType> parameterTypes() {
        return CommandValue.parameterTypes(versions, age, orphansOlderThan);
    }

    @Override
    public String command() {
        return "EXPIRE SNAPSHOTS";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        session.requireWritable("EXPIRE SNAPSHOTS");
        Parameters parameters = session.context().parameters();
        ExpiredSnapshots expired = Snapshots.provider()
                .expire(
                        session.context().snapshotCall(),
                        location,
                        policy(parameters),
                        orphansOlderThan == null ? SnapshotProvider.ORPHAN_AGE : orphansOlderThan.interval(parameters));
        List<@Nullable Object[]> rows = new ArrayList<>();
        rows.add(new @Nullable Object[] {expired.versions(), expired.files(), expired.bytes(), expired.orphans()});
        return new ListRows(COLUMNS, rows);
    }

    private RetentionPolicy policy(Parameters parameters) {
        long number = versions == null ? 1 : versions.number(parameters);
        return new RetentionPolicy(
                (int) Math.min(number, Integer.MAX_VALUE), age == null ? null : age.interval(parameters));
    }
}
