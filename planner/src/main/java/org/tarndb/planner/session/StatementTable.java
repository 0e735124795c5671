package org.tarndb.planner.session;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.AddEnumValue;
import org.tarndb.parser.ast.statement.AlterCompositeType;
import org.tarndb.parser.ast.statement.AlterDefaultPrivileges;
import org.tarndb.parser.ast.statement.AlterDomain;
import org.tarndb.parser.ast.statement.AlterIndex;
import org.tarndb.parser.ast.statement.AlterJob;
import org.tarndb.parser.ast.statement.AlterOwner;
import org.tarndb.parser.ast.statement.AlterPublication;
import org.tarndb.parser.ast.statement.AlterRoutine;
import org.tarndb.parser.ast.statement.AlterSequence;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.AlterUser;
import org.tarndb.parser.ast.statement.Analyze;
import org.tarndb.parser.ast.statement.Backup;
import org.tarndb.parser.ast.statement.CallProcedure;
import org.tarndb.parser.ast.statement.ChangeMembership;
import org.tarndb.parser.ast.statement.ChangePrivileges;
import org.tarndb.parser.ast.statement.CheckTable;
import org.tarndb.parser.ast.statement.Checkpoint;
import org.tarndb.parser.ast.statement.Comment;
import org.tarndb.parser.ast.statement.Commit;
import org.tarndb.parser.ast.statement.Copy;
import org.tarndb.parser.ast.statement.CreateCompositeType;
import org.tarndb.parser.ast.statement.CreateDomain;
import org.tarndb.parser.ast.statement.CreateEnum;
import org.tarndb.parser.ast.statement.CreateExtension;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.parser.ast.statement.CreateMaterializedView;
import org.tarndb.parser.ast.statement.CreatePublication;
import org.tarndb.parser.ast.statement.CreateRoutine;
import org.tarndb.parser.ast.statement.CreateSchema;
import org.tarndb.parser.ast.statement.CreateSequence;
import org.tarndb.parser.ast.statement.CreateTable;
import org.tarndb.parser.ast.statement.CreateTableAs;
import org.tarndb.parser.ast.statement.CreateTag;
import org.tarndb.parser.ast.statement.CreateTrigger;
import org.tarndb.parser.ast.statement.CreateUser;
import org.tarndb.parser.ast.statement.CreateView;
import org.tarndb.parser.ast.statement.DatabaseStatement;
import org.tarndb.parser.ast.statement.Delete;
import org.tarndb.parser.ast.statement.DoBlock;
import org.tarndb.parser.ast.statement.Drop;
import org.tarndb.parser.ast.statement.DropOwned;
import org.tarndb.parser.ast.statement.DropPublication;
import org.tarndb.parser.ast.statement.DropTag;
import org.tarndb.parser.ast.statement.DropTrigger;
import org.tarndb.parser.ast.statement.DropUser;
import org.tarndb.parser.ast.statement.ExpireSnapshots;
import org.tarndb.parser.ast.statement.Explain;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.LockTables;
import org.tarndb.parser.ast.statement.Merge;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.PublishTables;
import org.tarndb.parser.ast.statement.ReassignOwned;
import org.tarndb.parser.ast.statement.Refresh;
import org.tarndb.parser.ast.statement.Reindex;
import org.tarndb.parser.ast.statement.ReindexAll;
import org.tarndb.parser.ast.statement.ReleaseSavepoint;
import org.tarndb.parser.ast.statement.Rename;
import org.tarndb.parser.ast.statement.RenameEnumValue;
import org.tarndb.parser.ast.statement.RenameTrigger;
import org.tarndb.parser.ast.statement.Rollback;
import org.tarndb.parser.ast.statement.Savepoint;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.ast.statement.SessionStatement.Close;
import org.tarndb.parser.ast.statement.SessionStatement.Deallocate;
import org.tarndb.parser.ast.statement.SessionStatement.Declare;
import org.tarndb.parser.ast.statement.SessionStatement.Discard;
import org.tarndb.parser.ast.statement.SessionStatement.Execute;
import org.tarndb.parser.ast.statement.SessionStatement.Fetch;
import org.tarndb.parser.ast.statement.SessionStatement.Prepare;
import org.tarndb.parser.ast.statement.SessionStatement.Unlisten;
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
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.Truncate;
import org.tarndb.parser.ast.statement.Update;
import org.tarndb.parser.ast.statement.UpdateExtension;
import org.tarndb.parser.ast.statement.WithStatement;
import org.tarndb.planner.command.CommandPlanner;
import org.tarndb.planner.command.LockTablesPlan;
import org.tarndb.planner.command.ddl.AlterTablePlan;
import org.tarndb.planner.command.ddl.CompositeTypeHandler;
import org.tarndb.planner.command.ddl.CreateIndexPlan;
import org.tarndb.planner.command.ddl.CreateViewPlan;
import org.tarndb.planner.command.ddl.DdlCommand;
import org.tarndb.planner.command.ddl.DdlContext;
import org.tarndb.planner.command.ddl.DdlPlanner;
import org.tarndb.planner.command.ddl.DomainHandler;
import org.tarndb.planner.command.ddl.ExtensionHandler;
import org.tarndb.planner.command.ddl.GrantExecutor;
import org.tarndb.planner.command.ddl.MembershipExecutor;
import org.tarndb.planner.command.ddl.ObjectCommands;
import org.tarndb.planner.command.ddl.OwnerCommands;
import org.tarndb.planner.command.ddl.ReindexPlan;
import org.tarndb.planner.command.ddl.RoutineHandler;
import org.tarndb.planner.command.ddl.SequenceCommands;
import org.tarndb.planner.command.ddl.TableCommands;
import org.tarndb.planner.command.ddl.TriggerCommands;
import org.tarndb.planner.command.ddl.TypeHandler;
import org.tarndb.planner.command.ddl.UserCommands;
import org.tarndb.planner.command.plpgsql.PlPgSql;
import org.tarndb.planner.command.snapshot.AlterPublicationPlan;
import org.tarndb.planner.command.snapshot.BackupPlanner;
import org.tarndb.planner.command.snapshot.SnapshotCommandPlanner;
import org.tarndb.planner.exec.statement.Command;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.security.StatementRules;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.PredefinedRole;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The command tag, authorization rule and planner of each kind of statement. No user may run a statement that is not
 * registered here. Thread-safe.
 */
final class StatementTable {
    /** A check that throws INSUFFICIENT_PRIVILEGE. The session skips it for administrators. */
    private interface Rule<T> {
        void check(StatementRules rules, T node);
    }

    private interface Planner<T> {
        StatementPlan plan(StatementPlanner planner, T node);
    }

    private record Entry<T>(Function<T, String> tag, Rule<? super T> rule, Planner<T> planner) {}

    /** The rule of a statement that affects only its session, or nothing. */
    private static final Rule<Statement> ANY_USER = (rules, node) -> {};

    /** The rule of a statement whose plan carries its required privileges. */
    private static final Rule<Statement> CHECKED_BY_PLAN = ANY_USER;

    /** The rule of a statement that checks each object or nested statement when it reaches it. */
    private static final Rule<Statement> CHECKED_WHEN_RUN = ANY_USER;

    private static final Map<Class<?>, Entry<?>> ENTRIES = new HashMap<>();

    /** The names that EXPLAIN shows for commands whose tag is vague or depends on the spelling. */
    private static final Map<Class<?>, String> NAMES = Map.of(
            StartTransaction.class, "START TRANSACTION",
            ReleaseSavepoint.class, "RELEASE SAVEPOINT",
            SetTransaction.class, "SET TRANSACTION",
            SetSchema.class, "SET SCHEMA",
            SetVariable.class, "SET",
            CreateMaterializedView.class, "CREATE MATERIALIZED VIEW",
            CreateTableAs.class, "CREATE TABLE");

    static {
        queries();
        transactions();
        sessions();
        schemaObjects();
        routines();
        indexes();
        triggers();
        users();
        databases();
        administration();
        tableSnapshots();
    }

    private StatementTable() {}

    private static void queries() {
        define(Query.class, "SELECT", CHECKED_BY_PLAN, StatementPlanner::query);
        define(Insert.class, "INSERT 0", CHECKED_BY_PLAN, StatementPlanner::dml);
        define(Update.class, "UPDATE", CHECKED_BY_PLAN, StatementPlanner::dml);
        define(Delete.class, "DELETE", CHECKED_BY_PLAN, StatementPlanner::dml);
        define(Merge.class, "MERGE", CHECKED_BY_PLAN, StatementPlanner::dml);
        define(WithStatement.class, node -> tag(node.body()), CHECKED_BY_PLAN, StatementPlanner::dml);
        define(Copy.class, "COPY", StatementRules::copy, StatementPlanner::copy);
        Rule<Explain> explained = (rules, node) -> authorize(node.statement(), rules);
        define(Explain.class, "EXPLAIN", explained, StatementPlanner::explain);
        define(ShowCatalog.class, "SELECT", StatementRules::show, StatementPlanner::show);
        define(DoBlock.class, "DO", CHECKED_WHEN_RUN, plan(PlPgSql::plan));
    }

    private static void transactions() {
        Function<StartTransaction, String> begin = node -> node.begin() ? "BEGIN" : "START TRANSACTION";
        define(StartTransaction.class, begin, ANY_USER, run(SessionCommands::begin));
        define(Commit.class, "COMMIT", ANY_USER, run(SessionCommands::commit));
        define(Rollback.class, "ROLLBACK", ANY_USER, run(SessionCommands::rollback));
        define(Savepoint.class, "SAVEPOINT", ANY_USER, run(SessionCommands::setSavepoint));
        define(ReleaseSavepoint.class, "RELEASE", ANY_USER, run(SessionCommands::release));
        define(SetTransaction.class, "SET", ANY_USER, run(SessionCommands::setTransaction));
        define(SetConstraints.class, "SET CONSTRAINTS", ANY_USER, plan(CommandPlanner::setConstraints));
        define(LockTables.class, "LOCK TABLE", CHECKED_WHEN_RUN, plan(LockTablesPlan::new));
    }

    private static void sessions() {
        define(
                SetVariable.class,
                node -> node.values().isEmpty() ? "RESET" : "SET",
                ANY_USER,
                run(SessionCommands::set));
        define(SetSchema.class, "SET", ANY_USER, run(SessionCommands::setSchema));
        define(ShowVariable.class, "SHOW", ANY_USER, plan(CommandPlanner::show));
        define(Prepare.class, "PREPARE", ANY_USER, SessionCommands::planPrepare);
        define(Execute.class, "EXECUTE", CHECKED_WHEN_RUN, SessionCommands::planExecute);
        define(
                SessionStatement.CreateTableAsExecute.class,
                "SELECT",
                CHECKED_WHEN_RUN,
                SessionCommands::planCreateTableAsExecute);
        Function<Deallocate, String> deallocate = node -> node.name() == null ? "DEALLOCATE ALL" : "DEALLOCATE";
        define(Deallocate.class, deallocate, ANY_USER, run(SessionCommands::deallocate));
        define(Declare.class, "DECLARE CURSOR", CHECKED_WHEN_RUN, SessionCommands::planDeclare);
        define(Fetch.class, node -> node.move() ? "MOVE" : "FETCH", CHECKED_WHEN_RUN, SessionCommands::planFetch);
        Function<Close, String> close = node -> node.name() == null ? "CLOSE CURSOR ALL" : "CLOSE CURSOR";
        define(Close.class, close, ANY_USER, run(SessionCommands::close));
        define(Discard.class, node -> "DISCARD " + node.target(), ANY_USER, run(SessionCommands::discard));
        define(Unlisten.class, "UNLISTEN", ANY_USER, run(SessionCommands::unlisten));
        define(SessionStatement.Listen.class, "LISTEN", ANY_USER, run(SessionCommands::listen));
        define(SessionStatement.Notify.class, "NOTIFY", ANY_USER, run(SessionCommands::send));
    }

    private static void schemaObjects() {
        define(
                CreateSchema.class,
                "CREATE SCHEMA",
                (rules, node) -> rules.user().require(ObjectAddress.DATABASE, Privilege.CREATE),
                ddl(ObjectCommands::createSchema));
        define(CreateTable.class, "CREATE TABLE", CHECKED_WHEN_RUN, ddl(TableCommands::create));
        define(CreateTableAs.class, "SELECT", CHECKED_WHEN_RUN, StatementPlanner::createTableAs);
        define(AlterTable.class, node -> "ALTER " + node.type(), StatementRules::alterTable, plan(AlterTablePlan::new));
        define(Truncate.class, "TRUNCATE TABLE", StatementRules::truncate, plan(DdlPlanner::truncate));
        define(CreateView.class, "CREATE VIEW", CHECKED_WHEN_RUN, (planner, node) -> {
            CreateViewPlan views = new CreateViewPlan(planner.queriesAtExecution());
            return DdlCommand.of(ddl -> views.create(ddl, node));
        });
        define(
                CreateMaterializedView.class,
                node -> node.definition().withData() ? "SELECT" : "CREATE MATERIALIZED VIEW",
                CHECKED_WHEN_RUN,
                StatementPlanner::createMaterializedView);
        define(Refresh.class, "REFRESH MATERIALIZED VIEW", StatementRules::refresh, StatementPlanner::refresh);
        define(CreateSequence.class, "CREATE SEQUENCE", CHECKED_WHEN_RUN, ddl(SequenceCommands::create));
        define(
                AlterSequence.class,
                "ALTER SEQUENCE",
                owner(ObjectType.SEQUENCE, AlterSequence::name),
                ddl(SequenceCommands::alter));
        define(CreateDomain.class, "CREATE DOMAIN", CHECKED_WHEN_RUN, ddl(DomainHandler::create));
        define(
                AlterDomain.class,
                "ALTER DOMAIN",
                owner(ObjectType.DOMAIN, AlterDomain::name),
                ddl(DomainHandler::alter));
        define(CreateCompositeType.class, "CREATE TYPE", CHECKED_WHEN_RUN, ddl(CompositeTypeHandler::create));
        define(
                AlterCompositeType.class,
                "ALTER TYPE",
                owner(ObjectType.TYPE, AlterCompositeType::name),
                ddl(CompositeTypeHandler::alter));
        define(CreateEnum.class, "CREATE TYPE", CHECKED_WHEN_RUN, ddl(TypeHandler::create));
        define(
                AddEnumValue.class,
                "ALTER TYPE",
                owner(ObjectType.TYPE, AddEnumValue::name),
                ddl(TypeHandler::addValue));
        define(
                RenameEnumValue.class,
                "ALTER TYPE",
                owner(ObjectType.TYPE, RenameEnumValue::name),
                ddl(TypeHandler::renameValue));
        define(CreateExtension.class, "CREATE EXTENSION", CHECKED_WHEN_RUN, ddl(ExtensionHandler::create));
        define(
                UpdateExtension.class,
                "ALTER EXTENSION",
                owner(ObjectType.EXTENSION, UpdateExtension::name),
                ddl(ExtensionHandler::update));
        define(
                AlterIndex.class,
                "ALTER INDEX",
                owner(ObjectType.INDEX, AlterIndex::name),
                ddl(ObjectCommands::alterIndex));
        define(Rename.class, node -> "ALTER " + node.type(), StatementRules::rename, ddl(ObjectCommands::rename));
        define(
                AlterOwner.class,
                node -> "ALTER " + node.type(),
                (rules, node) -> rules.requireOwner(node.type(), node.name()),
                ddl(OwnerCommands::alter));
        define(
                Comment.class,
                "COMMENT",
                (rules, node) -> rules.requireOwner(node.type(), node.name()),
                ddl(ObjectCommands::comment));
        define(Drop.class, node -> "DROP " + node.type(), StatementRules::drop, plan(DdlPlanner::drop));
    }

    private static void routines() {
        define(CreateRoutine.class, node -> "CREATE " + node.type(), CHECKED_WHEN_RUN, StatementPlanner::createRoutine);
        define(
                AlterRoutine.class,
                node -> "ALTER " + node.type(),
                (rules, node) -> rules.requireOwner(node.type(), node.name()),
                ddl(RoutineHandler::alter));
        define(CallProcedure.class, "CALL", CHECKED_BY_PLAN, StatementPlanner::call);
    }

    private static void indexes() {
        define(CreateIndex.class, "CREATE INDEX", StatementRules::createIndex, plan(CreateIndexPlan::new));
        define(AlterJob.class, "ALTER JOB", StatementRules::alterJob, plan(DdlPlanner::alterJob));
        define(Reindex.class, "REINDEX", StatementRules::reindex, plan(ReindexPlan::new));
        define(ReindexAll.class, "REINDEX", StatementRules::reindexAll, plan(ReindexPlan::ofAll));
    }

    private static void triggers() {
        define(CreateTrigger.class, "CREATE TRIGGER", StatementRules::createTrigger, ddl(TriggerCommands::create));
        define(
                RenameTrigger.class,
                "ALTER TRIGGER",
                owner(ObjectType.TABLE, RenameTrigger::table),
                ddl(TriggerCommands::rename));
        define(
                DropTrigger.class,
                "DROP TRIGGER",
                owner(ObjectType.TABLE, DropTrigger::table),
                ddl(TriggerCommands::drop));
    }

    private static void users() {
        Rule<Statement> manage = (rules, node) -> UserCommands.requireCreateRole(rules.user());
        define(CreateUser.class, "CREATE ROLE", manage, ddl(UserCommands::create));
        define(AlterUser.class, "ALTER ROLE", CHECKED_WHEN_RUN, ddl(UserCommands::alter));
        define(DropUser.class, "DROP ROLE", manage, ddl(UserCommands::drop));
        define(ReassignOwned.class, "REASSIGN OWNED", CHECKED_WHEN_RUN, ddl(OwnerCommands::reassign));
        define(DropOwned.class, "DROP OWNED", CHECKED_WHEN_RUN, ddl(OwnerCommands::drop));
        define(
                ChangePrivileges.class,
                node -> node.revoke() ? "REVOKE" : "GRANT",
                CHECKED_WHEN_RUN,
                ddl((ddl, node) -> new GrantExecutor(ddl, node).run()));
        define(
                AlterDefaultPrivileges.class,
                "ALTER DEFAULT PRIVILEGES",
                CHECKED_WHEN_RUN,
                ddl((ddl, node) -> new GrantExecutor(ddl, node.change()).runForFutureObjects(node.roles())));
        define(
                ChangeMembership.class,
                node -> node.revoke() ? "REVOKE ROLE" : "GRANT ROLE",
                CHECKED_WHEN_RUN,
                ddl((ddl, node) -> new MembershipExecutor(ddl, node).run()));
    }

    private static void databases() {
        define(
                DatabaseStatement.AlterUserSetting.class,
                "ALTER ROLE",
                CHECKED_WHEN_RUN,
                database(DatabaseCommands::alterUserSetting));
        define(
                DatabaseStatement.CommentOnShared.class,
                "COMMENT",
                CHECKED_WHEN_RUN,
                database(DatabaseCommands::comment));
        define(
                DatabaseStatement.CreateDatabase.class,
                "CREATE DATABASE",
                CHECKED_WHEN_RUN,
                database(DatabaseCommands::create));
        define(
                DatabaseStatement.AlterDatabase.class,
                "ALTER DATABASE",
                CHECKED_WHEN_RUN,
                database(DatabaseCommands::alter));
        define(
                DatabaseStatement.DropDatabase.class,
                "DROP DATABASE",
                CHECKED_WHEN_RUN,
                database(DatabaseCommands::drop));
    }

    private static void administration() {
        Rule<Statement> administer = administrator("administer the database");
        define(SetDatabase.class, "SET DATABASE", administer, plan(DdlPlanner::setDatabase));
        define(
                Checkpoint.class,
                "CHECKPOINT",
                (rules, node) -> {
                    if (!rules.user().inherits(PredefinedRole.CHECKPOINT.id())) {
                        administer.check(rules, node);
                    }
                },
                plan(node -> Command.of(session -> session.database().checkpoint())));
        define(Backup.class, node -> node.kind().command(), administer, plan(BackupPlanner::plan));
        define(Shutdown.class, "SHUTDOWN", administer, run(SessionCommands::shutdown));
        define(Analyze.class, node -> node.vacuum() ? "VACUUM" : "ANALYZE", ANY_USER, plan(DdlPlanner::analyze));
        define(
                CheckTable.class,
                "CHECK TABLE",
                owner(ObjectType.TABLE, CheckTable::table),
                plan(CommandPlanner::checkTable));
    }

    private static void tableSnapshots() {
        Rule<Statement> manage = administrator("manage publications");
        define(CreatePublication.class, "CREATE PUBLICATION", manage, plan(SnapshotCommandPlanner::createPublication));
        define(AlterPublication.class, "ALTER PUBLICATION", manage, plan(AlterPublicationPlan::of));
        define(DropPublication.class, "DROP PUBLICATION", manage, plan(SnapshotCommandPlanner::dropPublication));
        Rule<Statement> access = administrator("access table snapshots");
        define(PublishTables.class, "PUBLISH TABLE", access, plan(SnapshotCommandPlanner::publish));
        define(ShowSnapshots.class, "SHOW SNAPSHOTS", access, plan(SnapshotCommandPlanner::showSnapshots));
        define(ExpireSnapshots.class, "EXPIRE SNAPSHOTS", access, plan(SnapshotCommandPlanner::expireSnapshots));
        define(CreateTag.class, "CREATE TAG", access, plan(SnapshotCommandPlanner::createTag));
        define(DropTag.class, "DROP TAG", access, plan(SnapshotCommandPlanner::dropTag));
    }

    private static <T> void define(Class<T> kind, String tag, Rule<? super T> rule, Planner<T> planner) {
        define(kind, node -> tag, rule, planner);
    }

    private static <T> void define(Class<T> kind, Function<T, String> tag, Rule<? super T> rule, Planner<T> planner) {
        ENTRIES.put(kind, new Entry<>(tag, rule, planner));
    }

    private static Rule<Statement> administrator(String action) {
        return (rules, node) -> rules.user().requireAdministrator(action);
    }

    private static <T> Rule<T> owner(ObjectType type, Function<T, QualifiedName> name) {
        return (rules, node) -> rules.requireOwner(type, name.apply(node));
    }

    /** Plans a statement that needs only its syntax tree. */
    private static <T> Planner<T> plan(Function<T, StatementPlan> plan) {
        return (planner, node) -> plan.apply(node);
    }

    /** Plans a statement that only acts on its session. */
    private static <T> Planner<T> run(BiConsumer<SessionCommands, T> action) {
        return plan(node -> Command.of(control -> action.accept(new SessionCommands(control), node)));
    }

    private static <T> Planner<T> database(BiConsumer<DatabaseCommands, T> action) {
        return plan(node -> Command.of(control -> action.accept(new DatabaseCommands(control), node)));
    }

    /** Plans a statement that changes the catalog in the session's transaction. */
    private static <T> Planner<T> ddl(BiConsumer<DdlContext, T> executor) {
        return plan(node -> DdlCommand.of(ddl -> executor.accept(ddl, node)));
    }

    @SuppressWarnings("unchecked") // An entry accepts the instances of the class under which it is stored.
    private static Entry<Statement> entry(Statement statement) {
        Entry<?> entry = ENTRIES.get(statement instanceof Query ? Query.class : statement.getClass());
        if (entry == null) {
            throw new TarnException(ErrorCode.INSUFFICIENT_PRIVILEGE, "permission denied to run this statement");
        }
        return (Entry<Statement>) entry;
    }

    static Set<Class<?>> kinds() {
        return Set.copyOf(ENTRIES.keySet());
    }

    /** Returns the command tag that the protocol reports, without its row count. */
    static String tag(Statement statement) {
        return entry(statement).tag.apply(statement);
    }

    /** Returns the name of a command in EXPLAIN output. */
    static String name(Statement statement) {
        return statement instanceof Rollback node && node.savepoint() != null
                ? "ROLLBACK TO SAVEPOINT"
                : NAMES.getOrDefault(statement.getClass(), tag(statement));
    }

    /** Throws INSUFFICIENT_PRIVILEGE if the user of {@code rules} may not run a statement. */
    static void authorize(Statement statement, StatementRules rules) {
        entry(statement).rule.check(rules, statement);
    }

    static StatementPlan plan(Statement statement, StatementPlanner planner) {
        return entry(statement).planner.plan(planner, statement);
    }
}
