package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.statement.Copy;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.ast.statement.SessionStatement.Discard;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.Command;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.LockingPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.planner.session.DefaultPortal.Lifetime;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;

/** Planner for {@link SessionStatement}. Its plans belong to one session and are never cached. */
final class SessionCommands {
    private final DefaultSession session;
    private final SessionObjects objects;
    private final List<@Nullable SqlType> parameterTypes;
    private final Cancellation planning;

    SessionCommands(DefaultSession session, List<@Nullable SqlType> parameterTypes, Cancellation planning) {
        this.session = session;
        this.objects = session.objects();
        this.parameterTypes = parameterTypes;
        this.planning = planning;
    }

    /**
     * A command that returns the rows or the update count of another statement.
     *
     * @param tag the other statement's command tag, if it replaces the command's own
     */
    record Delegation(
            @Nullable String tag, List<ResultColumn> columns, boolean hasEffects, Function<Cancellation, Result> body)
            implements CommandPlan {
        @Override
        public Result execute(SessionControl control) {
            return body.apply(control.cancellation());
        }

        @Override
        public @Nullable Rows run(SessionControl control) {
            return execute(control).rows();
        }
    }

    CommandPlan prepare(SessionStatement.Prepare node) {
        return Command.of(control -> prepare(node, control.cancellation()));
    }

    CommandPlan execute(SessionStatement.Execute node) {
        DefaultNamedStatement statement = objects.statement(node.name().text());
        DefaultPreparedSql prepared = statement.prepared();
        return new Delegation(
                statement.command(),
                statement.columns(),
                prepared != null && prepared.hasEffects(),
                running -> execute(statement, node, running));
    }

    CommandPlan declare(SessionStatement.Declare node) {
        DefaultNamedStatement query = prepare(node.query(), parameterTypes, planning);
        return Command.of(query.parameterTypes(), control -> declare(node, query, control));
    }

    CommandPlan fetch(SessionStatement.Fetch node) {
        DefaultPortal cursor = objects.portal(node.name().text());
        return new Delegation(
                null,
                node.move() ? List.of() : cursor.statement().columns(),
                node.move(),
                running -> fetch(cursor, node, running));
    }

    private void prepare(SessionStatement.Prepare node, Cancellation cancellation) {
        NameResolver names = new NameResolver(session.catalog(), session.searchPath());
        List<@Nullable SqlType> types = new ArrayList<>();
        node.types().forEach(type -> types.add(TypeNames.toSqlType(type, names).unconstrained()));
        objects.add(node.name().text(), prepare(node.statement(), types, cancellation));
    }

    private DefaultNamedStatement prepare(
            Statement statement, List<@Nullable SqlType> types, Cancellation cancellation) {
        ParsedStatement parsed =
                session.engine().parse(SqlPrinter.print(statement), session.searchPath(), cancellation);
        return new DefaultNamedStatement(
                DefaultPreparedSql.withFixedTypes(session, parsed, types, cancellation), types, new int[0]);
    }

    private Result execute(DefaultNamedStatement statement, SessionStatement.Execute node, Cancellation cancellation) {
        requireNotNested(statement);
        List<SqlType> types = statement.parameterTypes();
        if (!types.isEmpty() && node.arguments().size() != types.size()) {
            throw new TarnException(
                            ErrorCode.SYNTAX_ERROR,
                            "wrong number of parameters for prepared statement \""
                                    + node.name().text() + "\"")
                    .withDetail("Expected " + types.size() + " parameters but got "
                            + node.arguments().size() + ".");
        }
        Parameters values = new Parameters(types.size());
        if (!types.isEmpty()) {
            DefaultNamedStatement arguments = prepare(
                    Select.of(node.arguments(), List.of(), null, node.name().position()), List.of(), cancellation);
            try (Rows row = Objects.requireNonNull(
                    arguments.execute(new Parameters(0), cancellation, false).rows())) {
                boolean found = row.next();
                for (int i = 0; found && i < types.size(); i++) {
                    values.set(
                            i,
                            types.get(i),
                            Casts.cast(row.get(i), row.columns().get(i).type(), types.get(i), session.zone()));
                }
            }
        }
        return statement.execute(values, cancellation, false);
    }

    /** Prevents cycles, which the protocol could create by naming an EXECUTE or FETCH. */
    private static void requireNotNested(DefaultNamedStatement statement) {
        if (statement.syntax() instanceof SessionStatement || statement.syntax() instanceof Copy) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED, "EXECUTE or FETCH of this utility statement is not supported");
        }
    }

    CommandPlan deallocate(@Nullable Identifier name) {
        if (name == null) {
            return Command.of(control -> objects.closeNamedStatements());
        }
        return Command.of(control -> {
            objects.statement(name.text());
            objects.closeStatement(name.text());
        });
    }

    private void declare(SessionStatement.Declare node, DefaultNamedStatement query, SessionControl control) {
        boolean autoCommits = session.transaction().commitsEachStatement();
        if (autoCommits && !node.hold()) {
            throw new TarnException(
                    ErrorCode.NO_ACTIVE_TRANSACTION, "DECLARE CURSOR can only be used in transaction blocks");
        }
        if (node.hold() && Objects.requireNonNull(query.prepared()).planned().plan() instanceof LockingPlan) {
            throw StatementErrors.unsupported("a locking clause in a cursor WITH HOLD", node.name());
        }
        DefaultPortal cursor = new DefaultPortal(
                query, control.context().parameters().copy(), column -> false, session.newCancellation());
        if (node.hold()) {
            cursor.setLifetime(autoCommits ? Lifetime.UNTIL_CLOSED : Lifetime.UNTIL_ROLLBACK);
        }
        objects.add(node.name().text(), cursor);
        try (Cancellation.Registration link = cursor.cancellation().follow(control.cancellation())) {
            cursor.run(true);
            if (autoCommits) {
                cursor.buffer(rows -> session.materialize(rows, 0));
            }
        } catch (RuntimeException e) {
            objects.closePortal(node.name().text());
            throw e;
        }
    }

    private Result fetch(DefaultPortal cursor, SessionStatement.Fetch node, Cancellation cancellation) {
        requireNotNested(cursor.statement());
        if (node.count() == 0) {
            throw StatementErrors.unsupported("fetching the current row again", node.name());
        }
        try (Cancellation.Registration link = cursor.cancellation().follow(cancellation)) {
            cursor.run(true);
            if (!node.move()) {
                return Result.ofRows(session.materialize(cursor.remainingRows(), node.count()));
            }
            long moved = 0;
            while (moved < node.count() && cursor.nextRow() != null) {
                moved++;
            }
            return Result.ofCount(moved);
        }
    }

    CommandPlan close(@Nullable Identifier name) {
        if (name == null) {
            return Command.of(control -> objects.closePortals());
        }
        return Command.of(control -> {
            objects.portal(name.text());
            objects.closePortal(name.text());
        });
    }

    void discard(Discard.Target target) {
        boolean all = target == Discard.Target.ALL;
        if (all || target == Discard.Target.TEMP) {
            if (session.inTransaction()) {
                throw new TarnException(
                        ErrorCode.ACTIVE_TRANSACTION, "DISCARD " + target + " cannot run inside a transaction block");
            }
            session.settings().dropTemporarySchema();
        }
        if (all || target == Discard.Target.SEQUENCES) {
            session.services().catalog().discardSequenceValues();
        }
        if (all) {
            objects.closePortals();
            objects.closeNamedStatements();
            session.transaction().locks().releaseSessionLocks();
            session.settings().discardAll();
        }
    }
}
