package org.tarndb.parser.print;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.parser.ast.query.SortItem.NullOrder;
import org.tarndb.parser.ast.statement.AddEnumValue;
import org.tarndb.parser.ast.statement.AlterIndexBuild;
import org.tarndb.parser.ast.statement.AlterIndexOptions;
import org.tarndb.parser.ast.statement.AlterOwner;
import org.tarndb.parser.ast.statement.AlterPublication;
import org.tarndb.parser.ast.statement.AlterSequence;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.AlterUser;
import org.tarndb.parser.ast.statement.Analyze;
import org.tarndb.parser.ast.statement.Assignment;
import org.tarndb.parser.ast.statement.Backup;
import org.tarndb.parser.ast.statement.ChangePrivileges;
import org.tarndb.parser.ast.statement.CheckTable;
import org.tarndb.parser.ast.statement.Checkpoint;
import org.tarndb.parser.ast.statement.Comment;
import org.tarndb.parser.ast.statement.Commit;
import org.tarndb.parser.ast.statement.Copy;
import org.tarndb.parser.ast.statement.CreateEnum;
import org.tarndb.parser.ast.statement.CreateExtension;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.parser.ast.statement.CreatePublication;
import org.tarndb.parser.ast.statement.CreateSchema;
import org.tarndb.parser.ast.statement.CreateSequence;
import org.tarndb.parser.ast.statement.CreateTable;
import org.tarndb.parser.ast.statement.CreateTableAs;
import org.tarndb.parser.ast.statement.CreateTag;
import org.tarndb.parser.ast.statement.CreateUser;
import org.tarndb.parser.ast.statement.CreateView;
import org.tarndb.parser.ast.statement.Delete;
import org.tarndb.parser.ast.statement.DoBlock;
import org.tarndb.parser.ast.statement.Drop;
import org.tarndb.parser.ast.statement.DropBehavior;
import org.tarndb.parser.ast.statement.DropOwned;
import org.tarndb.parser.ast.statement.DropPublication;
import org.tarndb.parser.ast.statement.DropTag;
import org.tarndb.parser.ast.statement.DropUser;
import org.tarndb.parser.ast.statement.ExpireSnapshots;
import org.tarndb.parser.ast.statement.Explain;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.Insert.ConflictClause;
import org.tarndb.parser.ast.statement.Insert.Overriding;
import org.tarndb.parser.ast.statement.LockTables;
import org.tarndb.parser.ast.statement.Merge;
import org.tarndb.parser.ast.statement.Merge.MergeAction;
import org.tarndb.parser.ast.statement.Merge.MergeBranch;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.OnCommit;
import org.tarndb.parser.ast.statement.OnlineClause;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.parser.ast.statement.PublishTables;
import org.tarndb.parser.ast.statement.ReassignOwned;
import org.tarndb.parser.ast.statement.Reindex;
import org.tarndb.parser.ast.statement.ReleaseSavepoint;
import org.tarndb.parser.ast.statement.Rename;
import org.tarndb.parser.ast.statement.RenameEnumValue;
import org.tarndb.parser.ast.statement.Retention;
import org.tarndb.parser.ast.statement.Rollback;
import org.tarndb.parser.ast.statement.Savepoint;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.ast.statement.SetConstraints;
import org.tarndb.parser.ast.statement.SetDatabase;
import org.tarndb.parser.ast.statement.SetSchema;
import org.tarndb.parser.ast.statement.SetTransaction;
import org.tarndb.parser.ast.statement.SetVariable;
import org.tarndb.parser.ast.statement.ShowCatalog;
import org.tarndb.parser.ast.statement.ShowSnapshots;
import org.tarndb.parser.ast.statement.ShowVariable;
import org.tarndb.parser.ast.statement.Shutdown;
import org.tarndb.parser.ast.statement.StartTransaction;
import org.tarndb.parser.ast.statement.StatementVisitor;
import org.tarndb.parser.ast.statement.TransactionModes;
import org.tarndb.parser.ast.statement.Truncate;
import org.tarndb.parser.ast.statement.Update;
import org.tarndb.parser.ast.statement.UserOptions;
import org.tarndb.parser.ast.statement.WithStatement;

/** Printer for all statements other than queries. */
final class StatementPrinter implements StatementVisitor<SqlBuffer> {

    private final SqlBuffer out;
    private final ColumnPrinter columns;

    StatementPrinter(SqlBuffer out) {
        this.out = out;
        this.columns = new ColumnPrinter(out);
    }

    @Override
    public SqlBuffer visitQuery(Query node) {
        return out.query(node);
    }

    @Override
    public SqlBuffer visitInsert(Insert node) {
        out.add("INSERT INTO ").name(node.table());
        alias(node.alias()).names(node.columns());
        overriding(node.overriding());
        if (node.source() == null) {
            out.add(" DEFAULT VALUES");
        } else {
            out.add(" ").query(node.source());
        }
        if (node.onConflict() != null) {
            conflict(node.onConflict());
        }
        return returning(node.returning());
    }

    @Override
    public SqlBuffer visitUpdate(Update node) {
        out.add("UPDATE ").name(node.table());
        alias(node.alias())
                .add(" SET ")
                .list(node.assignments(), this::assignment)
                .clause(" FROM ", node.from(), out::table)
                .clause(" WHERE ", node.where());
        return returning(node.returning());
    }

    @Override
    public SqlBuffer visitDelete(Delete node) {
        out.add("DELETE FROM ").name(node.table());
        alias(node.alias()).clause(" USING ", node.using(), out::table).clause(" WHERE ", node.where());
        return returning(node.returning());
    }

    @Override
    public SqlBuffer visitWithStatement(WithStatement node) {
        return out.with(node.with()).statement(node.body());
    }

    @Override
    public SqlBuffer visitCopy(Copy node) {
        out.add("COPY ");
        if (node.table() != null) {
            out.name(node.table()).names(node.columns());
        } else if (node.query() != null) {
            out.subquery(node.query());
        }
        out.add(node.from() ? " FROM " : " TO ");
        if (node.file() != null) {
            out.string(node.file());
        } else {
            out.add(node.from() ? "STDIN" : "STDOUT");
        }
        return out.clause(" (", node.options(), this::copyOption)
                .addIf(!node.options().isEmpty(), ")")
                .clause(" WHERE ", node.where());
    }

    private void copyOption(Copy.CopyOption option) {
        out.name(option.name()).names(option.columns());
        if (option.value() != null) {
            out.add(" ").string(option.value());
        }
    }

    @Override
    public SqlBuffer visitMerge(Merge node) {
        out.add("MERGE INTO ").name(node.table());
        alias(node.alias()).add(" USING ").table(node.source()).add(" ON ").expression(node.on());
        node.branches().forEach(this::mergeBranch);
        return returning(node.returning());
    }

    @Override
    public SqlBuffer visitCreateTable(CreateTable node) {
        out.add("CREATE ")
                .addIf(node.temporary(), "TEMPORARY ")
                .add("TABLE ")
                .addIf(node.ifNotExists(), "IF NOT EXISTS ")
                .name(node.name());
        out.add(" (")
                .list(node.columns(), columns::column)
                .addIf(!node.columns().isEmpty() && !node.constraints().isEmpty(), ", ")
                .list(node.constraints(), columns::tableConstraint)
                .add(")");
        options(" WITH ", node.options());
        return onCommit(node.onCommit());
    }

    private SqlBuffer onCommit(@Nullable OnCommit action) {
        return action == null ? out : out.add(" ON COMMIT " + action.name().replace('_', ' '));
    }

    @Override
    public SqlBuffer visitCreateTableAs(CreateTableAs node) {
        out.add("CREATE ")
                .addIf(node.temporary(), "TEMPORARY ")
                .add("TABLE ")
                .addIf(node.ifNotExists(), "IF NOT EXISTS ")
                .name(node.name());
        out.names(node.columns());
        return onCommit(node.onCommit()).add(" AS ").query(node.query()).addIf(!node.withData(), " WITH NO DATA");
    }

    @Override
    public SqlBuffer visitCreateView(CreateView node) {
        return out.add("CREATE ")
                .addIf(node.orReplace(), "OR REPLACE ")
                .addIf(node.temporary(), "TEMPORARY ")
                .add("VIEW ")
                .name(node.name())
                .names(node.columns())
                .add(" AS ")
                .query(node.query());
    }

    @Override
    public SqlBuffer visitCreateExtension(CreateExtension node) {
        return out.add("CREATE EXTENSION ").name(node.name());
    }

    @Override
    public SqlBuffer visitCreateSequence(CreateSequence node) {
        out.add("CREATE ")
                .addIf(node.temporary(), "TEMPORARY ")
                .add("SEQUENCE ")
                .addIf(node.ifNotExists(), "IF NOT EXISTS ")
                .name(node.name());
        return columns.sequenceOptions(node.options());
    }

    @Override
    public SqlBuffer visitCreateEnum(CreateEnum node) {
        return out.add("CREATE TYPE ")
                .name(node.name())
                .add(" AS ENUM (")
                .list(node.labels(), out::string)
                .add(")");
    }

    @Override
    public SqlBuffer visitAddEnumValue(AddEnumValue node) {
        out.add("ALTER TYPE ").name(node.name()).add(" ADD VALUE ");
        out.addIf(node.ifNotExists(), "IF NOT EXISTS ").string(node.label());
        return node.neighbor() == null
                ? out
                : out.add(node.before() ? " BEFORE " : " AFTER ").string(node.neighbor());
    }

    @Override
    public SqlBuffer visitRenameEnumValue(RenameEnumValue node) {
        out.add("ALTER TYPE ").name(node.name()).add(" RENAME VALUE ");
        return out.string(node.label()).add(" TO ").string(node.newLabel());
    }

    @Override
    public SqlBuffer visitAlterSequence(AlterSequence node) {
        out.add("ALTER SEQUENCE ").addIf(node.ifExists(), "IF EXISTS ").name(node.name());
        return columns.sequenceOptions(node.options());
    }

    @Override
    public SqlBuffer visitComment(Comment node) {
        out.add("COMMENT ON " + node.type() + " ");
        if (node.member() == null) {
            out.name(node.name());
        } else if (node.type() == ObjectType.COLUMN) {
            out.name(node.name()).add(".").name(node.member());
        } else {
            out.name(node.member()).add(" ON ").name(node.name());
        }
        return node.text() == null ? out.add(" IS NULL") : out.add(" IS ").string(node.text());
    }

    @Override
    public SqlBuffer visitAnalyze(Analyze node) {
        return out.add(node.vacuum() ? "VACUUM" : "ANALYZE")
                .clause(" ", node.targets(), target -> out.name(target.table()).names(target.columns()));
    }

    @Override
    public SqlBuffer visitDrop(Drop node) {
        out.add("DROP " + node.type() + " ")
                .addIf(node.ifExists(), "IF EXISTS ")
                .list(node.names(), out::name);
        return behavior(out, node.behavior());
    }

    @Override
    public SqlBuffer visitAlterTable(AlterTable node) {
        return out.add("ALTER " + node.type() + " ")
                .addIf(node.ifExists(), "IF EXISTS ")
                .name(node.table())
                .clause(" ", node.actions(), this::alterTableAction);
    }

    private SqlBuffer alterTableAction(AlterTableAction action) {
        if (action instanceof AlterTableAction.AddColumn add) {
            out.add("ADD COLUMN ").addIf(add.ifNotExists(), "IF NOT EXISTS ");
            return columns.column(add.column());
        }
        if (action instanceof AlterTableAction.DropColumn drop) {
            out.add("DROP COLUMN ").addIf(drop.ifExists(), "IF EXISTS ").name(drop.column());
            return behavior(out, drop.behavior());
        }
        if (action instanceof AlterTableAction.AddConstraint add) {
            out.add("ADD ");
            columns.tableConstraint(add.constraint());
            out.addIf(add.notValid(), " NOT VALID");
            return online(add.online());
        }
        if (action instanceof AlterTableAction.DropConstraint drop) {
            out.add("DROP CONSTRAINT ").addIf(drop.ifExists(), "IF EXISTS ").name(drop.name());
            return behavior(out, drop.behavior());
        }
        if (action instanceof AlterTableAction.ValidateConstraint validate) {
            return out.add("VALIDATE CONSTRAINT ").name(validate.name());
        }
        if (action instanceof AlterTableAction.SetOptions set) {
            return options("SET ", set.options());
        }
        return renameOrAlterColumn(action);
    }

    @Override
    public SqlBuffer visitCreateIndex(CreateIndex node) {
        out.add(node.unique() ? "CREATE UNIQUE INDEX " : "CREATE INDEX ").addIf(node.ifNotExists(), "IF NOT EXISTS ");
        if (node.name() != null) {
            out.name(node.name()).add(" ");
        }
        out.add("ON ")
                .name(node.table())
                .add(" (")
                .list(node.keys(), this::indexKey)
                .add(")");
        out.addIf(!node.include().isEmpty(), " INCLUDE")
                .names(node.include())
                .addIf(!node.nullsDistinct(), " NULLS NOT DISTINCT")
                .clause(" WHERE ", node.where())
                .addIf(node.online(), " ONLINE")
                .addIf(node.nowait(), " NOWAIT");
        return options(" WITH ", node.options());
    }

    @Override
    public SqlBuffer visitAlterIndexBuild(AlterIndexBuild node) {
        return out.add("ALTER INDEX ").name(node.name()).add(" " + node.action() + " BUILD");
    }

    @Override
    public SqlBuffer visitAlterIndexOptions(AlterIndexOptions node) {
        out.add("ALTER INDEX ").name(node.name());
        return options(" SET ", node.options());
    }

    @Override
    public SqlBuffer visitRename(Rename node) {
        return out.add("ALTER " + node.type() + " ")
                .addIf(node.ifExists(), "IF EXISTS ")
                .name(node.name())
                .add(node.setSchema() ? " SET SCHEMA " : " RENAME TO ")
                .name(node.target());
    }

    @Override
    public SqlBuffer visitReindex(Reindex node) {
        out.add("REINDEX " + node.target() + " ").name(node.name());
        return online(node.online());
    }

    @Override
    public SqlBuffer visitCreateSchema(CreateSchema node) {
        out.add("CREATE SCHEMA ").addIf(node.ifNotExists(), "IF NOT EXISTS ").name(node.name());
        return node.owner() == null ? out : out.add(" AUTHORIZATION ").name(node.owner());
    }

    @Override
    public SqlBuffer visitCreateUser(CreateUser node) {
        out.add("CREATE ROLE ").name(node.name());
        return userOptions(node.options());
    }

    @Override
    public SqlBuffer visitAlterUser(AlterUser node) {
        out.add("ALTER ROLE ").name(node.name());
        return node.newName() == null
                ? userOptions(node.options())
                : out.add(" RENAME TO ").name(node.newName());
    }

    private SqlBuffer userOptions(UserOptions options) {
        if (options.superuser() != null) {
            out.add(options.superuser() ? " SUPERUSER" : " NOSUPERUSER");
        }
        if (options.login() != null) {
            out.add(options.login() ? " LOGIN" : " NOLOGIN");
        }
        return options.password() == null ? out : out.add(" PASSWORD ").string(options.password());
    }

    @Override
    public SqlBuffer visitDropUser(DropUser node) {
        return out.add("DROP ROLE ").addIf(node.ifExists(), "IF EXISTS ").list(node.names(), out::name);
    }

    @Override
    public SqlBuffer visitAlterOwner(AlterOwner node) {
        return out.add("ALTER " + node.type() + " ")
                .addIf(node.ifExists(), "IF EXISTS ")
                .name(node.name())
                .add(" OWNER TO ")
                .name(node.owner());
    }

    @Override
    public SqlBuffer visitReassignOwned(ReassignOwned node) {
        return out.clause("REASSIGN OWNED BY ", node.users(), out::name)
                .add(" TO ")
                .name(node.owner());
    }

    @Override
    public SqlBuffer visitDropOwned(DropOwned node) {
        return behavior(out.clause("DROP OWNED BY ", node.users(), out::name), node.behavior());
    }

    @Override
    public SqlBuffer visitChangePrivileges(ChangePrivileges node) {
        out.add(node.revoke() ? "REVOKE " : "GRANT ")
                .addIf(node.revoke() && node.grantOption(), "GRANT OPTION FOR ")
                .addIf(node.privileges().isEmpty(), "ALL")
                .list(node.privileges(), out::name)
                .clause(" ON " + node.target().name().replace('_', ' ') + " ", node.names(), out::name)
                .clause(node.revoke() ? " FROM " : " TO ", node.grantees(), out::name)
                .addIf(!node.revoke() && node.grantOption(), " WITH GRANT OPTION");
        return behavior(out, node.behavior());
    }

    @Override
    public SqlBuffer visitDoBlock(DoBlock node) {
        return out.add("DO ").string(node.code());
    }

    @Override
    public SqlBuffer visitLockTables(LockTables node) {
        return out.add("LOCK TABLE ")
                .list(node.tables(), out::name)
                .add(" IN " + node.mode().name().replace('_', ' ') + " MODE")
                .addIf(node.nowait(), " NOWAIT");
    }

    @Override
    public SqlBuffer visitTruncate(Truncate node) {
        out.add("TRUNCATE TABLE ").list(node.tables(), out::name).addIf(node.restartIdentity(), " RESTART IDENTITY");
        return behavior(out, node.behavior());
    }

    @Override
    public SqlBuffer visitStartTransaction(StartTransaction node) {
        return modes(out.add("START TRANSACTION"), node.modes());
    }

    @Override
    public SqlBuffer visitSetTransaction(SetTransaction node) {
        out.add(node.session() ? "SET SESSION CHARACTERISTICS AS TRANSACTION" : "SET TRANSACTION");
        return modes(out, node.modes());
    }

    private static SqlBuffer modes(SqlBuffer out, TransactionModes modes) {
        List<String> clauses = new ArrayList<>();
        if (modes.isolation() != null) {
            clauses.add(" ISOLATION LEVEL " + modes.isolation().name().replace('_', ' '));
        }
        if (modes.readOnly() != null) {
            clauses.add(modes.readOnly() ? " READ ONLY" : " READ WRITE");
        }

        if (modes.durability() != null) {
            clauses.add(" DURABILITY " + modes.durability());
        }
        return out.add(String.join(",", clauses));
    }

    @Override
    public SqlBuffer visitCommit(Commit node) {
        return out.add("COMMIT");
    }

    @Override
    public SqlBuffer visitRollback(Rollback node) {
        out.add("ROLLBACK");
        return node.savepoint() == null ? out : out.add(" TO SAVEPOINT ").name(node.savepoint());
    }

    @Override
    public SqlBuffer visitSessionStatement(SessionStatement statement) {
        SessionStatement.Action action = statement.action();
        if (action instanceof SessionStatement.Prepare node) {
            return out.add("PREPARE ")
                    .name(node.name())
                    .clause(" (", node.types(), out::type)
                    .addIf(!node.types().isEmpty(), ")")
                    .add(" AS ")
                    .statement(node.statement());
        }
        if (action instanceof SessionStatement.Execute node) {
            return out.add("EXECUTE ")
                    .name(node.name())
                    .clause(" (", node.arguments(), out::expression)
                    .addIf(!node.arguments().isEmpty(), ")");
        }
        if (action instanceof SessionStatement.Deallocate node) {
            return node.name() == null
                    ? out.add("DEALLOCATE ALL")
                    : out.add("DEALLOCATE ").name(node.name());
        }
        if (action instanceof SessionStatement.Declare node) {
            return out.add("DECLARE ")
                    .name(node.name())
                    .add(node.hold() ? " CURSOR WITH HOLD FOR " : " CURSOR FOR ")
                    .query(node.query());
        }
        if (action instanceof SessionStatement.Fetch node) {
            return out.add((node.move() ? "MOVE " : "FETCH ") + (node.count() == Long.MAX_VALUE ? "ALL" : node.count())
                            + " FROM ")
                    .name(node.name());
        }
        if (action instanceof SessionStatement.Close node) {
            return node.name() == null
                    ? out.add("CLOSE ALL")
                    : out.add("CLOSE ").name(node.name());
        }
        return out.add(action instanceof SessionStatement.Unlisten ? "UNLISTEN *" : "DISCARD " + action);
    }

    @Override
    public SqlBuffer visitSavepoint(Savepoint node) {
        return out.add("SAVEPOINT ").name(node.name());
    }

    @Override
    public SqlBuffer visitReleaseSavepoint(ReleaseSavepoint node) {
        return out.add("RELEASE SAVEPOINT ").name(node.name());
    }

    @Override
    public SqlBuffer visitSetVariable(SetVariable node) {
        return out.add("SET ")
                .addIf(node.local(), "LOCAL ")
                .name(node.name())
                .clause(" = ", node.values(), out::expression);
    }

    @Override
    public SqlBuffer visitSetConstraints(SetConstraints node) {
        return out.add("SET CONSTRAINTS ")
                .addIf(node.names().isEmpty(), "ALL")
                .list(node.names(), out::name)
                .add(node.deferred() ? " DEFERRED" : " IMMEDIATE");
    }

    @Override
    public SqlBuffer visitSetDatabase(SetDatabase node) {
        return out.add("SET DATABASE ").name(node.name()).add(" ").expression(node.value());
    }

    @Override
    public SqlBuffer visitShowVariable(ShowVariable node) {
        return node.isAll() ? out.add("SHOW ALL") : out.add("SHOW ").name(node.name());
    }

    @Override
    public SqlBuffer visitSetSchema(SetSchema node) {
        return out.add("SET SCHEMA ").name(node.name());
    }

    @Override
    public SqlBuffer visitExplain(Explain node) {
        if (node.costs() && node.timing()) {
            return out.add(node.analyze() ? "EXPLAIN ANALYZE " : "EXPLAIN ").statement(node.statement());
        }
        return out.add("EXPLAIN (ANALYZE " + node.analyze() + ", COSTS " + node.costs() + ", TIMING " + node.timing()
                        + ") ")
                .statement(node.statement());
    }

    @Override
    public SqlBuffer visitCheckpoint(Checkpoint node) {
        return out.add("CHECKPOINT");
    }

    @Override
    public SqlBuffer visitBackup(Backup node) {
        out.add(node.kind().name().replace('_', ' ') + " ").string(node.location());
        if (node.retain() != null) {
            retain(node.retain());
        }
        if (node.directory() != null) {
            out.add(" TO ").string(node.directory());
        }
        return with(node.options());
    }

    @Override
    public SqlBuffer visitShowCatalog(ShowCatalog node) {
        out.add(node.kind().sql());
        for (int i = 0; i < node.tables().size(); i++) {
            out.add(i == 0 ? " FOR TABLE " : ", ").name(node.tables().get(i));
        }
        return node.name() == null ? out : out.add(" ").name(node.name());
    }

    @Override
    public SqlBuffer visitCheckTable(CheckTable node) {
        return out.add("CHECK TABLE ").name(node.table());
    }

    @Override
    public SqlBuffer visitShutdown(Shutdown node) {
        return out.add(node.immediately() ? "SHUTDOWN IMMEDIATELY" : "SHUTDOWN");
    }

    @Override
    public SqlBuffer visitPublishTables(PublishTables node) {
        out.add("PUBLISH TABLE ").list(node.tables(), out::name).add(" TO ").string(node.location());
        return with(node.options());
    }

    @Override
    public SqlBuffer visitCreatePublication(CreatePublication node) {
        out.add("CREATE PUBLICATION ")
                .addIf(node.ifNotExists(), "IF NOT EXISTS ")
                .name(node.name());
        out.add(" FOR TABLE ").list(node.tables(), out::name).add(" TO ").string(node.location());
        value(" EVERY ", node.every());
        if (node.retain() != null) {
            retain(node.retain());
        }
        return with(node.options());
    }

    @Override
    public SqlBuffer visitAlterPublication(AlterPublication node) {
        out.add("ALTER PUBLICATION ").name(node.name());
        return node.action() == AlterPublication.Action.SET
                ? options(" SET ", node.options())
                : out.add(" ").add(node.action().name());
    }

    @Override
    public SqlBuffer visitDropPublication(DropPublication node) {
        return out.add("DROP PUBLICATION ")
                .addIf(node.ifExists(), "IF EXISTS ")
                .name(node.name())
                .addIf(node.force(), " FORCE");
    }

    @Override
    public SqlBuffer visitShowSnapshots(ShowSnapshots node) {
        out.add("SHOW SNAPSHOTS FROM ").string(node.location());
        return with(node.options());
    }

    @Override
    public SqlBuffer visitCreateTag(CreateTag node) {
        out.add("CREATE TAG ").name(node.name()).add(" ON ").string(node.location());
        value(" VERSION ", node.version());
        return with(node.options());
    }

    @Override
    public SqlBuffer visitDropTag(DropTag node) {
        out.add("DROP TAG ").addIf(node.ifExists(), "IF EXISTS ").name(node.name());
        out.add(" ON ").string(node.location());
        return with(node.options());
    }

    @Override
    public SqlBuffer visitExpireSnapshots(ExpireSnapshots node) {
        out.add("EXPIRE SNAPSHOTS FROM ").string(node.location());
        retain(node.retain());
        return with(node.options());
    }

    private SqlBuffer alias(@Nullable Identifier alias) {
        return alias == null ? out : out.add(" AS ").name(alias);
    }

    private void overriding(Overriding overriding) {
        out.addIf(overriding != Overriding.UNSPECIFIED, " OVERRIDING " + overriding + " VALUE");
    }

    private void conflict(ConflictClause clause) {
        out.add(" ON CONFLICT")
                .clause(" (", clause.keys(), out::expression)
                .addIf(!clause.keys().isEmpty(), ")")
                .clause(" WHERE ", clause.predicate());
        if (clause.constraint() != null) {
            out.add(" ON CONSTRAINT ").name(clause.constraint());
        }
        if (clause.updates().isEmpty()) {
            out.add(" DO NOTHING");
        } else {
            out.add(" DO UPDATE SET ").list(clause.updates(), this::assignment).clause(" WHERE ", clause.where());
        }
    }

    private void assignment(Assignment assignment) {
        if (assignment.columns().size() == 1) {
            out.name(assignment.columns().get(0));
        } else {
            out.add("(").list(assignment.columns(), out::name).add(")");
        }
        out.add(" = ").expression(assignment.value());
    }

    private SqlBuffer returning(List<SelectItem> items) {
        return out.clause(" RETURNING ", items, out::selectItem);
    }

    private void mergeBranch(MergeBranch branch) {
        out.add(
                switch (branch.match()) {
                    case MATCHED -> " WHEN MATCHED";
                    case NOT_MATCHED_BY_TARGET -> " WHEN NOT MATCHED";
                    case NOT_MATCHED_BY_SOURCE -> " WHEN NOT MATCHED BY SOURCE";
                });
        out.clause(" AND ", branch.condition()).add(" THEN ");
        if (branch.action() instanceof MergeAction.MergeUpdate update) {
            out.add("UPDATE SET ").list(update.assignments(), this::assignment);
        } else if (branch.action() instanceof MergeAction.MergeInsert insert) {
            out.add("INSERT").names(insert.columns());
            overriding(insert.overriding());
            out.clause(" VALUES (", insert.values(), out::expression)
                    .add(insert.values().isEmpty() ? " DEFAULT VALUES" : ")");
        } else {
            out.add(branch.action() instanceof MergeAction.MergeDelete ? "DELETE" : "DO NOTHING");
        }
    }

    private SqlBuffer renameOrAlterColumn(AlterTableAction action) {

        if (action instanceof AlterTableAction.RenameConstraint rename) {
            return out.add("RENAME CONSTRAINT ")
                    .name(rename.constraint())
                    .add(" TO ")
                    .name(rename.newName());
        }
        if (action instanceof AlterTableAction.RenameColumn rename) {
            return out.add("RENAME COLUMN ").name(rename.column()).add(" TO ").name(rename.newName());
        }
        return alterColumn(action);
    }

    private SqlBuffer alterColumn(AlterTableAction action) {
        if (action instanceof AlterTableAction.SetDefault set) {
            return alter(set.column()).add("SET DEFAULT ").value(set.value());
        }
        if (action instanceof AlterTableAction.DropDefault drop) {
            return alter(drop.column()).add("DROP DEFAULT");
        }
        if (action instanceof AlterTableAction.SetNotNull set) {
            return alter(set.column()).add("SET NOT NULL");
        }
        if (action instanceof AlterTableAction.DropNotNull drop) {
            return alter(drop.column()).add("DROP NOT NULL");
        }
        if (action instanceof AlterTableAction.SetDataType set) {
            return alter(set.column()).add("SET DATA TYPE ").type(set.type()).clause(" USING ", set.using());
        }
        if (action instanceof AlterTableAction.AddIdentity add) {
            alter(add.column()).add("ADD");
            return columns.identity(add.identity());
        }
        if (action instanceof AlterTableAction.AlterIdentity change) {
            out.add("ALTER COLUMN ").name(change.column());
            if (change.always() != null) {
                out.add(change.always() ? " SET GENERATED ALWAYS" : " SET GENERATED BY DEFAULT");
            }
            return columns.sequenceOptions(change.options());
        }
        if (action instanceof AlterTableAction.DropGeneration drop) {
            return alter(drop.column())
                    .add(drop.identity() ? "DROP IDENTITY" : "DROP EXPRESSION")
                    .addIf(drop.ifExists(), " IF EXISTS");
        }
        if (action instanceof AlterTableAction.SetExpression set) {
            return alter(set.column())
                    .add("SET EXPRESSION AS (")
                    .expression(set.value())
                    .add(")");
        }
        throw new IllegalStateException("no printer for " + action);
    }

    private SqlBuffer alter(Identifier column) {
        return out.add("ALTER COLUMN ").name(column).add(" ");
    }

    private static SqlBuffer behavior(SqlBuffer out, DropBehavior behavior) {
        return out.addIf(behavior != DropBehavior.UNSPECIFIED, " " + behavior);
    }

    /** Prints the ONLINE clause, if present. */
    private SqlBuffer online(@Nullable OnlineClause clause) {
        if (clause == null) {
            return out;
        }
        out.add(" ONLINE").addIf(clause.nowait(), " NOWAIT");
        return options(" WITH ", clause.options());
    }

    private void indexKey(SortItem indexKey) {
        if (indexKey.expression() instanceof ColumnReference) {
            out.expression(indexKey.expression());
        } else {
            out.add("(").expression(indexKey.expression()).add(")");
        }
        out.addIf(indexKey.descending(), " DESC")
                .addIf(indexKey.nullOrder() != NullOrder.UNSPECIFIED, " NULLS " + indexKey.nullOrder());
    }

    /** Prints a keyword and a parenthesized option list, or nothing if the list is empty. */
    private SqlBuffer options(String keyword, List<Option> options) {
        return options.isEmpty()
                ? out
                : out.clause(keyword + "(", options, this::option).add(")");
    }

    private void option(Option option) {
        out.name(option.name()).add(" = ").value(option.value());
    }

    private void retain(Retention retention) {
        out.add(" RETAIN ");
        if (retention.versions() != null) {
            out.value(retention.versions()).add(" VERSIONS").addIf(retention.age() != null, " AND ");
        }
        if (retention.age() != null) {
            out.value(retention.age());
        }
    }

    private void value(String word, @Nullable Expression value) {
        if (value != null) {
            out.add(word).value(value);
        }
    }

    private SqlBuffer with(List<Option> options) {
        return options(" WITH ", options);
    }
}
