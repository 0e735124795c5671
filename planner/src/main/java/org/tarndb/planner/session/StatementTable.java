package org.tarndb.planner.session;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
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
import org.tarndb.parser.ast.statement.ChangePolicy;
import org.tarndb.parser.ast.statement.ChangePrivileges;
import org.tarndb.parser.ast.statement.ChangePublication;
import org.tarndb.parser.ast.statement.CheckTable;
import org.tarndb.parser.ast.statement.Checkpoint;
import org.tarndb.parser.ast.statement.Comment;
import org.tarndb.parser.ast.statement.Commit;
import org.tarndb.parser.ast.statement.Copy;
import org.tarndb.parser.ast.statement.CreateCollation;
import org.tarndb.parser.ast.statement.CreateCompositeType;
import org.tarndb.parser.ast.statement.CreateDomain;
import org.tarndb.parser.ast.statement.CreateEnum;
import org.tarndb.parser.ast.statement.CreateExtension;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.parser.ast.statement.CreateMaterializedView;
import org.tarndb.parser.ast.statement.CreateOperator;
import org.tarndb.parser.ast.statement.CreatePublication;
import org.tarndb.parser.ast.statement.CreateRange;
import org.tarndb.parser.ast.statement.CreateRoutine;
import org.tarndb.parser.ast.statement.CreateSchema;
import org.tarndb.parser.ast.statement.CreateSequence;
import org.tarndb.parser.ast.statement.CreateStatistics;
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
import org.tarndb.parser.ast.statement.LargeObjectStatement;
import org.tarndb.parser.ast.statement.LockTables;
import org.tarndb.parser.ast.statement.Merge;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.OnlineDml;
import org.tarndb.parser.ast.statement.PublishTables;
import org.tarndb.parser.ast.statement.ReassignOwned;
import org.tarndb.parser.ast.statement.Refresh;
import org.tarndb.parser.ast.statement.RefreshCollation;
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
import org.tarndb.planner.command.ddl.CollationHandler;
import org.tarndb.planner.command.ddl.CompositeTypeHandler;
import org.tarndb.planner.command.ddl.CreateIndexPlan;
import org.tarndb.planner.command.ddl.CreateViewPlan;
import org.tarndb.planner.command.ddl.DdlCommand;
import org.tarndb.planner.command.ddl.DdlContext;
import org.tarndb.planner.command.ddl.DdlPlanner;
import org.tarndb.planner.command.ddl.DomainHandler;
import org.tarndb.planner.command.ddl.ExtensionHandler;
import org.tarndb.planner.command.ddl.GrantExecutor;
import org.tarndb.planner.command.ddl.LargeObjectCommands;
import org.tarndb.planner.command.ddl.MembershipExecutor;
import org.tarndb.planner.command.ddl.ObjectCommands;
import org.tarndb.planner.command.ddl.OnlineDmlPlan;
import org.tarndb.planner.command.ddl.OperatorHandler;
import org.tarndb.planner.command.ddl.OwnerCommands;
import org.tarndb.planner.command.ddl.PolicyCommands;
import org.tarndb.planner.command.ddl.PublicationCommands;
import org.tarndb.planner.command.ddl.RangeTypeHandler;
import org.tarndb.planner.command.ddl.ReindexPlan;
import org.tarndb.planner.command.ddl.RoutineHandler;
import org.tarndb.planner.command.ddl.SequenceCommands;
import org.tarndb.planner.command.ddl.StatisticsHandler;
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

    private record Entry<T>(Class<T> kind, Function<T, String> tag, Rule<? super T> rule, Planner<T> planner) {}

    /** The rule of a statement that affects only its session, or nothing. */
    private static final Rule<Statement> ANY_USER = (rules, node) -> {};

    /** The rule of a statement whose plan carries its required privileges. */
    private static final Rule<Statement> CHECKED_BY_PLAN = ANY_USER;

    /** The rule of a statement that checks each object or nested statement when it reaches it. */
    private static final Rule<Statement> CHECKED_WHEN_RUN = ANY_USER;

    private static final String ADMINISTER = "administer the database";

    /** The groups of entries, with the most common first. A group loads its planners, so it is created on demand. */
    private static final List<Supplier<List<Entry<?>>>> GROUPS = List.of(
            StatementTable::dataStatements,
            StatementTable::tables,
            StatementTable::transactions,
            StatementTable::sessions,
            StatementTable::utilities,
            StatementTable::schemaObjects,
            StatementTable::types,
            StatementTable::routines,
            StatementTable::users,
            StatementTable::databases,
            StatementTable::tableSnapshots);

    private static final Map<Class<?>, Entry<?>> ENTRIES = new ConcurrentHashMap<>();

    /** The names that differ from the command tags. */
    private static final Map<Class<? extends Statement>, String> NAMES = Map.of(
            StartTransaction.class, "START TRANSACTION",
            ReleaseSavepoint.class, "RELEASE SAVEPOINT",
            SetTransaction.class, "SET TRANSACTION",
            SetSchema.class, "SET SCHEMA",
            SetVariable.class, "SET",
            CreateMaterializedView.class, "CREATE MATERIALIZED VIEW",
            CreateTableAs.class, "CREATE TABLE");

    private StatementTable() {}

    private static List<Entry<?>> dataStatements() {
        return List.of(
                define(Query.class, "SELECT", CHECKED_BY_PLAN, StatementPlanner::query),
                define(Insert.class, "INSERT 0", CHECKED_BY_PLAN, StatementPlanner::dml),
                define(Update.class, "UPDATE", CHECKED_BY_PLAN, StatementPlanner::dml),
                define(Delete.class, "DELETE", CHECKED_BY_PLAN, StatementPlanner::dml),
                define(Merge.class, "MERGE", CHECKED_BY_PLAN, StatementPlanner::dml),
                define(WithStatement.class, node -> tag(node.body()), CHECKED_BY_PLAN, StatementPlanner::dml));
    }

    private static List<Entry<?>> tables() {
        return List.of(
                define(CreateTable.class, "CREATE TABLE", CHECKED_WHEN_RUN, ddl(TableCommands::create)),
                define(
                        AlterTable.class,
                        node -> "ALTER " + node.type(),
                        StatementRules::alterTable,
                        plan(AlterTablePlan::new)),
                define(CreateIndex.class, "CREATE INDEX", StatementRules::createIndex, plan(CreateIndexPlan::new)),
                define(Drop.class, node -> "DROP " + node.type(), StatementRules::drop, plan(DdlPlanner::drop)));
    }

    private static List<Entry<?>> transactions() {
        return List.of(
                define(
                        StartTransaction.class,
                        node -> node.begin() ? "BEGIN" : "START TRANSACTION",
                        ANY_USER,
                        run(SessionCommands::begin)),
                define(Commit.class, "COMMIT", ANY_USER, run(SessionCommands::commit)),
                define(Rollback.class, "ROLLBACK", ANY_USER, run(SessionCommands::rollback)),
                define(Savepoint.class, "SAVEPOINT", ANY_USER, run(SessionCommands::setSavepoint)),
                define(ReleaseSavepoint.class, "RELEASE", ANY_USER, run(SessionCommands::release)),
                define(SetTransaction.class, "SET", ANY_USER, run(SessionCommands::setTransaction)),
                define(SetConstraints.class, "SET CONSTRAINTS", ANY_USER, plan(CommandPlanner::setConstraints)),
                define(LockTables.class, "LOCK TABLE", CHECKED_WHEN_RUN, plan(LockTablesPlan::new)));
    }

    private static List<Entry<?>> sessions() {
        return List.of(
                define(
                        SetVariable.class,
                        node -> node.values().isEmpty() ? "RESET" : "SET",
                        ANY_USER,
                        run(SessionCommands::set)),
                define(SetSchema.class, "SET", ANY_USER, run(SessionCommands::setSchema)),
                define(ShowVariable.class, "SHOW", ANY_USER, plan(CommandPlanner::show)),
                define(Prepare.class, "PREPARE", ANY_USER, SessionCommands::planPrepare),
                define(Execute.class, "EXECUTE", CHECKED_WHEN_RUN, SessionCommands::planExecute),
                define(
                        SessionStatement.CreateTableAsExecute.class,
                        "SELECT",
                        CHECKED_WHEN_RUN,
                        SessionCommands::planCreateTableAsExecute),
                define(
                        Deallocate.class,
                        node -> node.name() == null ? "DEALLOCATE ALL" : "DEALLOCATE",
                        ANY_USER,
                        run(SessionCommands::deallocate)),
                define(Declare.class, "DECLARE CURSOR", CHECKED_WHEN_RUN, SessionCommands::planDeclare),
                define(
                        Fetch.class,
                        node -> node.move() ? "MOVE" : "FETCH",
                        CHECKED_WHEN_RUN,
                        SessionCommands::planFetch),
                define(
                        Close.class,
                        node -> node.name() == null ? "CLOSE CURSOR ALL" : "CLOSE CURSOR",
                        ANY_USER,
                        run(SessionCommands::close)),
                define(Discard.class, node -> "DISCARD " + node.target(), ANY_USER, run(SessionCommands::discard)),
                define(Unlisten.class, "UNLISTEN", ANY_USER, run(SessionCommands::unlisten)),
                define(SessionStatement.Listen.class, "LISTEN", ANY_USER, run(SessionCommands::listen)),
                define(SessionStatement.Notify.class, "NOTIFY", ANY_USER, run(SessionCommands::send)));
    }

    private static List<Entry<?>> utilities() {
        return List.of(
                define(OnlineDml.class, OnlineDmlPlan::tag, CHECKED_BY_PLAN, StatementPlanner::onlineDml),
                define(Copy.class, "COPY", StatementRules::copy, StatementPlanner::copy),
                define(
                        Explain.class,
                        "EXPLAIN",
                        (rules, node) -> authorize(node.statement(), rules),
                        StatementPlanner::explain),
                define(ShowCatalog.class, "SELECT", StatementRules::show, StatementPlanner::show),
                define(DoBlock.class, "DO", CHECKED_WHEN_RUN, plan(PlPgSql::plan)),
                define(AlterJob.class, "ALTER JOB", StatementRules::alterJob, plan(DdlPlanner::alterJob)),
                define(Reindex.class, "REINDEX", StatementRules::reindex, plan(ReindexPlan::new)),
                define(ReindexAll.class, "REINDEX", StatementRules::reindexAll, plan(ReindexPlan::ofAll)));
    }

    private static List<Entry<?>> schemaObjects() {
        return List.of(
                define(
                        CreateSchema.class,
                        "CREATE SCHEMA",
                        (rules, node) -> rules.user().require(ObjectAddress.DATABASE, Privilege.CREATE),
                        ddl(ObjectCommands::createSchema)),
                define(CreateTableAs.class, "SELECT", CHECKED_WHEN_RUN, StatementPlanner::createTableAs),
                define(Truncate.class, "TRUNCATE TABLE", StatementRules::truncate, plan(DdlPlanner::truncate)),
                define(CreateView.class, "CREATE VIEW", CHECKED_WHEN_RUN, (planner, node) -> {
                    CreateViewPlan views = new CreateViewPlan(planner.queriesAtExecution());
                    return DdlCommand.of(ddl -> views.create(ddl, node));
                }),
                define(
                        CreateMaterializedView.class,
                        node -> node.definition().withData() ? "SELECT" : "CREATE MATERIALIZED VIEW",
                        CHECKED_WHEN_RUN,
                        StatementPlanner::createMaterializedView),
                define(Refresh.class, "REFRESH MATERIALIZED VIEW", StatementRules::refresh, StatementPlanner::refresh),
                define(CreateSequence.class, "CREATE SEQUENCE", CHECKED_WHEN_RUN, ddl(SequenceCommands::create)),
                define(
                        AlterSequence.class,
                        "ALTER SEQUENCE",
                        owner(ObjectType.SEQUENCE, AlterSequence::name),
                        ddl(SequenceCommands::alter)),
                define(
                        AlterIndex.class,
                        "ALTER INDEX",
                        owner(ObjectType.INDEX, AlterIndex::name),
                        ddl(ObjectCommands::alterIndex)),
                define(
                        Rename.class,
                        node -> "ALTER " + node.type(),
                        StatementRules::rename,
                        ddl(ObjectCommands::rename)),
                define(
                        AlterOwner.class,
                        node -> "ALTER " + node.type(),
                        (rules, node) -> rules.requireOwner(node.type(), node.name()),
                        ddl(OwnerCommands::alter)),
                define(
                        Comment.class,
                        "COMMENT",
                        (rules, node) -> rules.requireOwner(node.type(), node.name()),
                        ddl(ObjectCommands::comment)));
    }

    private static List<Entry<?>> types() {
        return List.of(
                define(CreateDomain.class, "CREATE DOMAIN", CHECKED_WHEN_RUN, ddl(DomainHandler::create)),
                define(
                        AlterDomain.class,
                        "ALTER DOMAIN",
                        owner(ObjectType.DOMAIN, AlterDomain::name),
                        ddl(DomainHandler::alter)),
                define(CreateCompositeType.class, "CREATE TYPE", CHECKED_WHEN_RUN, ddl(CompositeTypeHandler::create)),
                define(
                        AlterCompositeType.class,
                        "ALTER TYPE",
                        owner(ObjectType.TYPE, AlterCompositeType::name),
                        ddl(CompositeTypeHandler::alter)),
                define(CreateEnum.class, "CREATE TYPE", CHECKED_WHEN_RUN, ddl(TypeHandler::create)),
                define(CreateRange.class, "CREATE TYPE", CHECKED_WHEN_RUN, ddl(RangeTypeHandler::create)),
                define(
                        AddEnumValue.class,
                        "ALTER TYPE",
                        owner(ObjectType.TYPE, AddEnumValue::name),
                        ddl(TypeHandler::addValue)),
                define(
                        RenameEnumValue.class,
                        "ALTER TYPE",
                        owner(ObjectType.TYPE, RenameEnumValue::name),
                        ddl(TypeHandler::renameValue)),
                define(CreateCollation.class, "CREATE COLLATION", CHECKED_WHEN_RUN, ddl(CollationHandler::create)),
                define(CreateOperator.class, "CREATE OPERATOR", CHECKED_WHEN_RUN, ddl(OperatorHandler::create)),
                define(
                        CreateStatistics.class,
                        "CREATE STATISTICS",
                        owner(ObjectType.TABLE, CreateStatistics::table),
                        ddl(StatisticsHandler::create)),
                define(
                        RefreshCollation.class,
                        "ALTER COLLATION",
                        owner(ObjectType.COLLATION, RefreshCollation::name),
                        ddl(CollationHandler::refresh)),
                define(CreateExtension.class, "CREATE EXTENSION", CHECKED_WHEN_RUN, ddl(ExtensionHandler::create)),
                define(
                        UpdateExtension.class,
                        "ALTER EXTENSION",
                        owner(ObjectType.EXTENSION, UpdateExtension::name),
                        ddl(ExtensionHandler::update)));
    }

    private static List<Entry<?>> routines() {
        return List.of(
                define(
                        CreateRoutine.class,
                        node -> "CREATE " + node.type(),
                        CHECKED_WHEN_RUN,
                        StatementPlanner::createRoutine),
                define(
                        AlterRoutine.class,
                        node -> "ALTER " + node.type(),
                        (rules, node) -> rules.requireOwner(node.type(), node.name()),
                        ddl(RoutineHandler::alter)),
                define(CallProcedure.class, "CALL", CHECKED_BY_PLAN, StatementPlanner::call),
                define(
                        CreateTrigger.class,
                        "CREATE TRIGGER",
                        StatementRules::createTrigger,
                        ddl(TriggerCommands::create)),
                define(
                        RenameTrigger.class,
                        "ALTER TRIGGER",
                        owner(ObjectType.TABLE, RenameTrigger::table),
                        ddl(TriggerCommands::rename)),
                define(
                        DropTrigger.class,
                        "DROP TRIGGER",
                        owner(ObjectType.TABLE, DropTrigger::table),
                        ddl(TriggerCommands::drop)),
                define(
                        ChangePolicy.class,
                        node -> node.action() + " POLICY",
                        owner(ObjectType.TABLE, ChangePolicy::table),
                        (planner, node) -> {
                            CreateViewPlan queries = new CreateViewPlan(planner.queriesAtExecution());
                            return DdlCommand.of(ddl -> PolicyCommands.run(ddl, node, queries));
                        }));
    }

    private static List<Entry<?>> users() {
        return List.of(
                define(
                        CreateUser.class,
                        "CREATE ROLE",
                        (rules, node) -> UserCommands.requireCreateRole(rules.user()),
                        ddl(UserCommands::create)),
                define(AlterUser.class, "ALTER ROLE", CHECKED_WHEN_RUN, ddl(UserCommands::alter)),
                define(
                        DropUser.class,
                        "DROP ROLE",
                        (rules, node) -> UserCommands.requireCreateRole(rules.user()),
                        ddl(UserCommands::drop)),
                define(ReassignOwned.class, "REASSIGN OWNED", CHECKED_WHEN_RUN, ddl(OwnerCommands::reassign)),
                define(DropOwned.class, "DROP OWNED", CHECKED_WHEN_RUN, ddl(OwnerCommands::drop)),
                define(
                        ChangePrivileges.class,
                        node -> node.revoke() ? "REVOKE" : "GRANT",
                        CHECKED_WHEN_RUN,
                        ddl((ddl, node) -> new GrantExecutor(ddl, node).run())),
                define(
                        AlterDefaultPrivileges.class,
                        "ALTER DEFAULT PRIVILEGES",
                        CHECKED_WHEN_RUN,
                        ddl((ddl, node) -> new GrantExecutor(ddl, node.change()).runForFutureObjects(node.roles()))),
                define(
                        LargeObjectStatement.AlterLargeObject.class,
                        "ALTER LARGE OBJECT",
                        CHECKED_WHEN_RUN,
                        plan(LargeObjectCommands::alter)),
                define(
                        LargeObjectStatement.CommentOnLargeObject.class,
                        "COMMENT",
                        CHECKED_WHEN_RUN,
                        plan(LargeObjectCommands::comment)),
                define(
                        LargeObjectStatement.ChangeLargeObjectPrivileges.class,
                        node -> node.change().revoke() ? "REVOKE" : "GRANT",
                        CHECKED_WHEN_RUN,
                        plan(LargeObjectCommands::changePrivileges)),
                define(
                        ChangeMembership.class,
                        node -> node.revoke() ? "REVOKE ROLE" : "GRANT ROLE",
                        CHECKED_WHEN_RUN,
                        ddl((ddl, node) -> new MembershipExecutor(ddl, node).run())));
    }

    private static List<Entry<?>> databases() {
        return List.of(
                define(
                        DatabaseStatement.AlterUserSetting.class,
                        "ALTER ROLE",
                        CHECKED_WHEN_RUN,
                        database(DatabaseCommands::alterUserSetting)),
                define(
                        DatabaseStatement.CommentOnShared.class,
                        "COMMENT",
                        CHECKED_WHEN_RUN,
                        database(DatabaseCommands::comment)),
                define(
                        DatabaseStatement.CreateDatabase.class,
                        "CREATE DATABASE",
                        CHECKED_WHEN_RUN,
                        database(DatabaseCommands::create)),
                define(
                        DatabaseStatement.AlterDatabase.class,
                        "ALTER DATABASE",
                        CHECKED_WHEN_RUN,
                        database(DatabaseCommands::alter)),
                define(
                        DatabaseStatement.DropDatabase.class,
                        "DROP DATABASE",
                        CHECKED_WHEN_RUN,
                        database(DatabaseCommands::drop)),
                define(SetDatabase.class, "SET DATABASE", administrator(ADMINISTER), plan(DdlPlanner::setDatabase)),
                define(
                        Checkpoint.class,
                        "CHECKPOINT",
                        (rules, node) -> {
                            if (!rules.user().inherits(PredefinedRole.CHECKPOINT.id())) {
                                rules.user().requireAdministrator(ADMINISTER);
                            }
                        },
                        plan(node -> Command.of(session -> session.database().checkpoint()))),
                define(
                        Backup.class,
                        node -> node.kind().command(),
                        administrator(ADMINISTER),
                        plan(BackupPlanner::plan)),
                define(Shutdown.class, "SHUTDOWN", administrator(ADMINISTER), run(SessionCommands::shutdown)),
                define(
                        Analyze.class,
                        node -> node.vacuum() ? "VACUUM" : "ANALYZE",
                        ANY_USER,
                        plan(DdlPlanner::analyze)),
                define(
                        CheckTable.class,
                        "CHECK TABLE",
                        owner(ObjectType.TABLE, CheckTable::table),
                        plan(CommandPlanner::checkTable)));
    }

    private static List<Entry<?>> tableSnapshots() {
        return List.of(
                define(
                        CreatePublication.class,
                        "CREATE PUBLICATION",
                        administrator("manage publications"),
                        plan(SnapshotCommandPlanner::createPublication)),
                define(
                        ChangePublication.class,
                        ChangePublication::tag,
                        administrator("manage publications"),
                        ddl(PublicationCommands::run)),
                define(
                        AlterPublication.class,
                        "ALTER PUBLICATION",
                        administrator("manage publications"),
                        plan(AlterPublicationPlan::of)),
                define(
                        DropPublication.class,
                        "DROP PUBLICATION",
                        administrator("manage publications"),
                        plan(SnapshotCommandPlanner::dropPublication)),
                define(
                        PublishTables.class,
                        "PUBLISH TABLE",
                        administrator("access table snapshots"),
                        plan(SnapshotCommandPlanner::publish)),
                define(
                        ShowSnapshots.class,
                        "SHOW SNAPSHOTS",
                        administrator("access table snapshots"),
                        plan(SnapshotCommandPlanner::showSnapshots)),
                define(
                        ExpireSnapshots.class,
                        "EXPIRE SNAPSHOTS",
                        administrator("access table snapshots"),
                        plan(SnapshotCommandPlanner::expireSnapshots)),
                define(
                        CreateTag.class,
                        "CREATE TAG",
                        administrator("access table snapshots"),
                        plan(SnapshotCommandPlanner::createTag)),
                define(
                        DropTag.class,
                        "DROP TAG",
                        administrator("access table snapshots"),
                        plan(SnapshotCommandPlanner::dropTag)));
    }

    private static <T> Entry<T> define(Class<T> kind, String tag, Rule<? super T> rule, Planner<T> planner) {
        return define(kind, node -> tag, rule, planner);
    }

    private static <T> Entry<T> define(
            Class<T> kind, Function<T, String> tag, Rule<? super T> rule, Planner<T> planner) {
        return new Entry<>(kind, tag, rule, planner);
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
        Entry<?> entry = find(statement instanceof Query ? Query.class : statement.getClass());
        if (entry == null) {
            throw new TarnException(ErrorCode.INSUFFICIENT_PRIVILEGE, "permission denied to run this statement");
        }
        return (Entry<Statement>) entry;
    }

    private static @Nullable Entry<?> find(Class<?> kind) {
        for (int i = 0; i < GROUPS.size() && !ENTRIES.containsKey(kind); i++) {
            GROUPS.get(i).get().forEach(entry -> ENTRIES.putIfAbsent(entry.kind, entry));
        }
        return ENTRIES.get(kind);
    }

    static boolean contains(Class<?> kind) {
        return find(kind) != null;
    }

    /** Returns the command tag that the protocol reports, without its row count. */
    static String tag(Statement statement) {
        return entry(statement).tag.apply(statement);
    }

    /** Returns the name of a command in EXPLAIN output, where some tags would be vague or depend on the spelling. */
    static String name(Statement statement) {
        if (statement instanceof Rollback rollback && rollback.savepoint() != null) {
            return "ROLLBACK TO SAVEPOINT";
        }
        String name = NAMES.get(statement.getClass());
        return name != null ? name : tag(statement);
    }

    /** Throws INSUFFICIENT_PRIVILEGE if the user of {@code rules} may not run a statement. */
    static void authorize(Statement statement, StatementRules rules) {
        entry(statement).rule.check(rules, statement);
    }

    static StatementPlan plan(Statement statement, StatementPlanner planner) {
        return entry(statement).planner.plan(planner, statement);
    }
}
