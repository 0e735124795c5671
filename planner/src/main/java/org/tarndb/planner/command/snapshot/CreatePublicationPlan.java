package org.tarndb.planner.command.snapshot;

import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.statement.CreatePublication;
import org.tarndb.parser.ast.statement.Retention;
import org.tarndb.planner.analyzer.Locations;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.ddl.PublicationSpec;
import org.tarndb.txn.snapshot.SnapshotLocation;
import org.tarndb.txn.snapshot.SnapshotProvider;
import org.tarndb.txn.snapshot.Snapshots;

/** The plan for CREATE PUBLICATION. Publishing starts when the transaction commits. */
record CreatePublicationPlan(
        String name,
        boolean ifNotExists,
        List<QualifiedName> tables,
        String schema,
        SnapshotLocation location,
        @Nullable CommandValue every,
        @Nullable CommandValue versions,
        @Nullable CommandValue age)
        implements CommandPlan {
    static CreatePublicationPlan of(CreatePublication node, String schema) {
        Expression every = node.every();
        Retention retain = node.retain();
        Expression versions = retain == null ? null : retain.versions();
        Expression age = retain == null ? null : retain.age();
        return new CreatePublicationPlan(
                node.name().text(),
                node.ifNotExists(),
                node.tables(),
                schema,
                Locations.of(node.location(), node.options()),
                every == null ? null : Schedules.every(every),
                versions == null ? null : Schedules.versions(versions),
                age == null ? null : Schedules.age(age));
    }

    @Override
    public List<SqlType> parameterTypes() {
        return CommandValue.parameterTypes(every, versions, age);
    }

    @Override
    public String command() {
        return "CREATE PUBLICATION";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        SnapshotProvider provider = Snapshots.provider(); // Fails now, not in the background, if it is missing.
        Parameters parameters = session.context().parameters();
        long everyMillis = Schedules.everyMillis(every == null ? Schedules.DEFAULT : every.interval(parameters));
        int keepVersions = versions == null ? 0 : Schedules.count(versions.number(parameters));
        Duration retainAge = age == null ? Duration.ZERO : age.interval(parameters);
        session.write(scope -> {
            Catalog catalog = scope.view().catalog();
            if (ifNotExists && catalog.publications().containsKey(name)) {
                return;
            }
            List<TableDef> published = TablesToPublish.resolve(tables, schema, catalog, location);
            provider.check(published, location);
            if (versions != null || age != null) {
                provider.checkExpirable(location);
            }
            scope.createPublication(new PublicationSpec(
                    name,
                    published,
                    location.uri(),
                    new TreeMap<>(location.options()),
                    everyMillis,
                    keepVersions,
                    retainAge.toMillis()));
        });
        return null;
    }
}
