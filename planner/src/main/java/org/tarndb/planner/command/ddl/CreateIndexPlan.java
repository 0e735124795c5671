package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.indexbuild.BuildSettings;
import org.tarndb.txn.indexbuild.IndexBuild;

/**
 * The plan for CREATE INDEX.
 *
 * <p>Without ONLINE, the index is built inside the session's transaction and blocks writes to the table. With ONLINE,
 * it is built in the background, and the statement waits for the build unless NOWAIT is specified.
 */
final class CreateIndexPlan implements CommandPlan {
    private final CreateIndex node;
    private final String schema;
    private final BuildSettings settings;

    private CreateIndexPlan(CreateIndex node, String schema, BuildSettings settings) {
        this.node = node;
        this.schema = schema;
        this.settings = settings;
    }

    /** Creates the plan and validates the build options. */
    static CreateIndexPlan of(CreateIndex node, String schema) {
        return new CreateIndexPlan(node, schema, IndexOptions.ofNewIndex(node.options(), node.online()));
    }

    @Override
    public String command() {
        return "CREATE INDEX";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        TableDef table = ObjectNames.requireIndexable(
                node.table(), schema, session.view().catalog());
        if (node.online()) {
            OnlineBuilds.requireNoTransaction(session, "CREATE INDEX ... ONLINE");
        }
        TableName name = indexName(table);
        if (skipIfExists(name, session)) {
            return null;
        }
        if (node.online()) {
            build(session, name);
        } else {
            create(session);
        }
        return null;
    }

    private void build(SessionControl session, TableName name) {
        IndexBuild build;
        try {
            build = OnlineBuilds.start(
                    session,
                    () -> ObjectNames.requireIndexable(
                            node.table(), schema, session.view().catalog()),
                    current -> spec(current, indexName(current)));
        } catch (TarnException e) {
            if (e.code() == ErrorCode.DUPLICATE_OBJECT && skipIfExists(name, session)) {
                return; // Another session created the index first.
            }
            throw e;
        }
        if (!node.nowait()) {
            OnlineBuilds.await(build, "CREATE INDEX " + build.indexName(), session);
        }
    }

    /**
     * Returns whether IF NOT EXISTS applies. If the existing index is still being built, waits for it unless NOWAIT is
     * specified.
     */
    private boolean skipIfExists(TableName name, SessionControl session) {
        IndexDef index = session.view().catalog().index(name);
        if (index == null || !node.ifNotExists()) {
            return false;
        }
        IndexBuild build = index.isPublic() ? null : session.database().builds().find(name);
        if (build != null && !node.nowait()) {
            OnlineBuilds.requireNoTransaction(session, "CREATE INDEX IF NOT EXISTS on an index that is being built");
            build.await(session.cancellation(), session.buildListener()::onProgress);
        }
        return true;
    }

    private void create(SessionControl session) {
        session.write(scope -> {
            Catalog catalog = scope.view().catalog();
            TableDef table = ObjectNames.requireIndexable(node.table(), schema, catalog);
            TableName name = indexName(table);
            if (catalog.index(name) != null) {
                if (node.ifNotExists()) {
                    return;
                }
                throw new TarnException(ErrorCode.DUPLICATE_OBJECT, "index \"" + name + "\" already exists");
            }
            scope.schema().createIndex(table, spec(table, name));
        });
    }

    /** Returns the qualified index name. An index always belongs to the schema of its table. */
    private TableName indexName(TableDef table) {
        TableName name = ObjectNames.resolve(node.name(), table.name().schema());
        if (!name.schema().equals(table.name().schema())) {
            throw errorAt(
                            node.name(),
                            ErrorCode.INVALID_NAME,
                            "index \"" + name + "\" must be in the same schema as table \"" + table.name() + "\"")
                    .withHint("Omit the schema from the index name.");
        }
        return name;
    }

    private IndexSpec spec(TableDef table, TableName name) {
        return new IndexSpec(name.name(), new IndexShapeBuilder(table).shape(node), false, settings.toOptions());
    }
}
