package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.OnlineDml;
import org.tarndb.parser.ast.statement.TransactionModeList.IsolationLevel;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.analyzer.RequiredPrivileges;
import org.tarndb.planner.analyzer.RequiredPrivileges.Requirement;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.command.ddl.DdlCommand;
import org.tarndb.planner.command.ddl.OnlineDmlPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StatementJobDef.Argument;
import org.tarndb.storage.catalog.StatementJobDef.Request;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.job.StatementJob;

/** The transfer of an online UPDATE, DELETE or change of a partitioned table from its session to that of its job. */
final class StatementJobs {
    private final DefaultSession session;
    private final DefaultPreparedSql prepared;
    private final StatementContext context;

    StatementJobs(DefaultSession session, DefaultPreparedSql prepared, StatementContext context) {
        this.session = session;
        this.prepared = prepared;
        this.context = context;
    }

    /** Checks that a job can run the statement, and returns what the job must store. */
    Request request(OnlineDml statement) {

        if (session.nested().isNested()) {
            throw new TarnException(
                    ErrorCode.ACTIVE_TRANSACTION,
                    OnlineDmlPlan.tag(statement) + " ... ONLINE cannot be executed from a function");
        }
        String reason = blockingReason(statement);
        if (reason != null) {
            throw OnlineDmlPlan.cannotRun(reason);
        }
        return request(OnlineDmlPlan.deletes(statement), null);
    }

    /** Returns why no job can run a statement, or null. */
    @Nullable
    String blockingReason(OnlineDml statement) {
        List<String> names = prepared.privileges().names();
        Catalog catalog = session.catalog();
        Stream<SchemaObject> others = names.contains(RequiredPrivileges.COMPUTED_NAME)
                ? catalog.objects().stream()
                : names.stream().flatMap(name -> catalog.objectsWithName(name).stream());
        return Stream.concat(prepared.privileges().requirements().stream().map(used -> used.object()), others)
                        .anyMatch(object -> object.name()
                                .schema()
                                .equals(session.searchPath().temporarySchema()))
                ? "It uses a temporary object, which the session of a job cannot access."
                : session.migration().choice().blockingReason(statement, prepared, context);
    }

    /** Runs the data statement of a job. */
    void runDml(StatementJob job, OnlineDmlPlan plan) {
        requireSameObjects(job);
        if (plan.dml().table().id() != job.tableId()) {
            throw changedName();
        }
        context.setStatementTime(DateTimes.toInstant(job.request().nowMicros()));
        session.migration().choice().runJob(job, plan, prepared, context);
    }

    /** @param indexName null for a data statement, and otherwise the {@link Request#indexName} */
    Request request(boolean deletes, @Nullable String indexName) {

        Parameters values = context.parameters();
        List<Argument> arguments = new ArrayList<>();
        for (SqlType type : prepared.parameterTypes()) {
            SqlType bound = Objects.requireNonNull(values.type(arguments.size()));
            Object value = values.value(arguments.size());
            arguments.add(Argument.of(
                    type,
                    value == null || bound.equals(type)
                            ? value
                            : Casts.cast(value, bound, type, session.zone(), session.style())));
        }
        return new Request(
                prepared.sql(),
                deletes,
                arguments,
                session.identity().userIds(),
                session.settings().changedValues(),
                DateTimes.toMicros(context.statementTime()),
                indexName != null,
                Objects.requireNonNullElse(indexName, ""),
                indexName == null ? namedObjects() : withoutPartitions(namedObjects()));
    }

    /** Throws UNDEFINED_TABLE if a name in a job's statement no longer refers to the same object. */
    void requireSameObjects(StatementJob job) {
        List<ObjectAddress> named = namedObjects();
        List<ObjectAddress> stored = job.request().named();
        // DDL also locks related objects, of which there may be more by now.
        if (!(job.request().isDdl() ? Set.copyOf(named).containsAll(stored) : named.equals(stored))) {
            throw changedName();
        }
    }

    /** Removes the partitions that DDL reaches through their parent, which may be detached while its job runs. */
    private List<ObjectAddress> withoutPartitions(List<ObjectAddress> locked) {
        Catalog catalog = session.catalog();
        Set<ObjectAddress> all = Set.copyOf(locked);
        return Lists.filter(locked, address -> {
            TableDef parent = catalog.object(address.id()) instanceof TableDef table ? catalog.parentOf(table) : null;
            return parent == null || !all.contains(ObjectAddress.of(parent));
        });
    }

    private static TarnException changedName() {
        return new TarnException(
                ErrorCode.UNDEFINED_TABLE, "a name in the job's statement now refers to another table or column");
    }

    /** Returns the relations and columns to which the names in a statement refer. */
    private List<ObjectAddress> namedObjects() {
        if (prepared.planned().plan() instanceof DdlCommand ddl) { // DDL resolves its names only while it runs.
            Set<Long> locked = ddl.lockedIds(new CommandSession(session, prepared, context));
            return locked.stream()
                    .sorted()
                    .map(session.catalog()::object)
                    .filter(Objects::nonNull)
                    .map(ObjectAddress::of)
                    .toList();
        }
        return prepared.privileges().requirements().stream()
                .filter(Requirement::isNamed)
                .flatMap(Requirement::addresses)
                .distinct()
                .toList();
    }

    /** Executes and commits a job's statement in a new session. */
    static void run(SqlEngine engine, StatementJob job) {
        Request request = job.request();
        try (DefaultSession session = engine.openSession(ExternalAccess.NONE, List.of(), () -> {})) {
            request.settings().forEach((name, value) -> session.applyTrustedDefault(name, value, "session"));
            session.set("online_ddl", "require");
            session.set("online_dml", "on");
            // Like other jobs, it outlasts the timeouts of its statement.
            session.set("statement_timeout", "0");
            session.set("lock_timeout", "0");
            session.identity().assume(request.userIds());
            job.setSettings(String.join(
                    " ",
                    session.settings().changedValues().toString(),
                    session.zone().toString(),
                    session.searchPath().user(),
                    session.identity().sessionUser().name(),
                    session.definition().name()));
            session.transaction().begin(IsolationLevel.READ_COMMITTED, false);
            session.transaction().setJob(job, DateTimes.toInstant(request.nowMicros()));

            Parameters values = new Parameters(request.arguments().size());
            List<@Nullable SqlType> types = new ArrayList<>();
            for (Argument argument : request.arguments()) {
                values.set(types.size(), argument.type(), argument.value());
                types.add(argument.type());
            }
            Cancellation stop = session.newCancellation();
            try (Cancellation.Registration link = stop.follow(job.cancellation())) {
                ParsedStatement parsed = engine.withParameterTypes(
                        engine.parse(request.sql(), session.searchPath(), stop), ParameterTypes.declarations(types));
                session.execute(session.preparer().prepare(parsed, stop), values, StatementExecutor.NO_TIMEOUT, stop);
                session.commit(stop);
            }
        }
    }
}
