package org.tarndb.planner.command.plpgsql;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.plpgsql.Declaration;
import org.tarndb.parser.ast.plpgsql.PlStatement;
import org.tarndb.parser.ast.plpgsql.Sql;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.planner.analyzer.ExpressionDomains;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.function.NestedStatements;
import org.tarndb.planner.function.Routine;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.PseudoType;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/** The compiler from the syntax tree of PL/pgSQL to {@link Step}s. It handles blocks, control flow and results. */
final class Compiler {
    private static final String QUERY_MISMATCH = "structure of query does not match function result type";
    private static final String RECORD_MISMATCH = "returned record type does not match expected record type";

    /** The routine, or null for a DO block. */
    private final @Nullable Routine routine;

    private final List<Variable> outputs;
    private final List<SqlType> outputTypes;
    private final boolean returnsSet;
    private final boolean returnsNothing;

    Compiler(@Nullable Routine routine, List<Variable> outputs, List<SqlType> slotTypes) {
        this.outputTypes =
                outputs.stream().map(output -> slotTypes.get(output.slot())).toList();
        this.routine = routine;
        this.outputs = outputs;
        this.returnsSet = routine != null && routine.definition().returnsSet();
        this.returnsNothing = routine == null
                || routine.definition().returnsVoid()
                || routine.definition().procedure();
    }

    /** Compiles the outermost block, which leaves the result in the frame. */
    Step body(PlStatement.Block node, BlockScope scope) {
        Step block = block(node, scope);
        return Step.of(frame -> {
            if (block.run(frame) != Step.Jump.RETURN && !returnsSet && !returnsNothing && outputs.isEmpty()) {
                frame.location = "at its end";
                throw new TarnException(ErrorCode.MISSING_RETURN, "control reached end of function without RETURN");
            }
            if (!outputs.isEmpty() && !returnsSet) {
                frame.result = outputs(frame);
            } else if (frame.returned != null) {
                // As in PostgreSQL, the function's own handlers cannot catch an error in this conversion.
                frame.location = "while casting return value to function's return type";
                frame.result = frame.returned.get();
            }
        });
    }

    // Blocks

    private Step block(PlStatement.Block node, BlockScope outer) {
        BlockScope scope = outer.nested(node.label(), false);
        List<Consumer<Frame>> initializers = new ArrayList<>();
        for (Declaration declaration : node.declarations()) {
            initializers.add(declare(declaration, scope));
        }
        Step statements = statements(node.body(), scope);
        Step body = node.handlers().isEmpty() ? statements : handlers(statements, node.handlers(), scope);
        return frame -> {
            for (int i = 0; i < initializers.size(); i++) {
                initializers.get(i).accept(frame);
            }
            Step.Jump jump = body.run(frame);
            return jump == scope.exit ? null : jump;
        };
    }

    /** Adds a name to a scope, and returns the action that initializes the variable. */
    private static Consumer<Frame> declare(Declaration node, BlockScope scope) {
        scope.requireUndeclared(node.name());
        String name = node.name().text();
        if (node instanceof Declaration.Alias alias) {
            Fragment.Reference target = scope.find(alias.target().texts());
            if (target == null || target.field != null) {
                throw errorAt(
                        alias.target(),
                        ErrorCode.UNDEFINED_OBJECT,
                        "variable \"" + alias.target() + "\" does not exist");
            }
            scope.alias(name, target.variable);
            return frame -> {};
        }
        if (node instanceof Declaration.Cursor cursor) {
            BlockScope inner = scope.nested(name, false);
            List<Variable> parameters = new ArrayList<>();
            for (Declaration.Variable parameter : cursor.parameters()) {
                inner.requireUndeclared(parameter.name());
                parameters.add(inner.declare(parameter.name().text(), typeOf(parameter, scope), false, null));
            }
            Variable variable = scope.declare(
                    name,
                    new ColumnDef(name, SqlType.REFCURSOR, true, null),
                    false,
                    new Variable.BoundCursor(parameters, inner.fragment(cursor.query()), cursor.noScroll()));
            return frame -> frame.set(variable.slot(), null, SqlType.REFCURSOR);
        }
        Declaration.Variable declared = (Declaration.Variable) node;
        if (declared.notNull() && declared.value() == null) {
            throw errorAt(
                    node.name(),
                    ErrorCode.NULL_VALUE_NOT_ALLOWED,
                    "variable \"" + name + "\" must have a default value, since it is declared NOT NULL");
        }
        ColumnDef type = typeOf(declared, scope);
        Fragment value = declared.value() == null ? null : scope.fragment(declared.value());
        Variable variable = scope.declare(
                name, type == null ? null : type.withNullable(!declared.notNull()), declared.constant(), null);
        if (value != null) {
            value.assignedTo(variable.type());
        }
        String location =
                "line " + node.name().position().line() + " during statement block local variable initialization";
        return frame -> {
            frame.location = location;
            if (value == null) {
                variable.assign(frame, null, SqlType.UNKNOWN, null);
            } else {
                Object initial = value.evaluate(frame);
                variable.assign(frame, initial, frame.lastType, frame.lastDomain);
            }
        };
    }

    /** Returns the type of a variable, or null for a record, and notes a type that other transactions can change. */
    private static @Nullable ColumnDef typeOf(Declaration.Variable node, BlockScope scope) {
        Function<NameResolver, ColumnDef> lookup = lookupOf(node, scope);
        if (lookup == null) {
            return null;
        }
        BlockScope.Unit unit = scope.unit();
        ColumnDef declared = lookup.apply(unit.names());
        TypeName type = node.type();
        if (node.source() != Declaration.TypeSource.NAME
                || declared.domain() != null
                || !TypeDef.addressesOf(declared.type()).isEmpty()) {
            unit.namedTypes()
                    .add(new NamedType(
                            declared.type(), type.name().texts(), unit.names().path(), lookup));
        }
        if (node.source() == Declaration.TypeSource.NAME) {
            return type.collation() != null
                    ? declared
                    : declared.withType(unit.collation().passTo(declared.type()));
        }
        if (!type.array() || declared.type().kind() == TypeKind.ARRAY) {
            return declared;
        }
        DomainDef.Use domain = declared.domain();
        return declared.withType(SqlType.array(declared.type()))
                .withDomain(domain == null ? null : new DomainDef.Use(domain.definition(), true));
    }

    /** Returns the function that resolves the type name of a declaration, or null for a record. */
    private static @Nullable Function<NameResolver, ColumnDef> lookupOf(Declaration.Variable node, BlockScope scope) {
        TypeName type = node.type();
        if (node.source() == Declaration.TypeSource.TYPE) {
            return lookupOf(type.name(), scope);
        }
        if (node.source() != Declaration.TypeSource.NAME) {
            return names -> new ColumnDef("", relation(type.name(), names).rowType(), true, null);
        }
        if (PseudoType.find(type.builtinName()) == null) {
            return names -> TypeNames.declare(type, names);
        }
        if (!type.builtinName().equals("record") || type.array()) {
            throw errorAt(
                    type,
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "variable \"" + node.name() + "\" has pseudo-type " + type.name());
        }
        return null;
    }

    private static @Nullable Function<NameResolver, ColumnDef> lookupOf(QualifiedName name, BlockScope scope) {
        Fragment.Reference found = scope.find(name.texts());
        if (found != null) {
            Converter type = found.variable.type();
            SqlType row = scope.unit().slots().get(found.variable.slot());
            String field = found.field;
            if (field == null) {
                return type == null ? null : names -> type.declaration();
            }
            if (Converter.fieldIndex(row, field) >= 0) {
                return names -> {
                    SqlType current = TypeDef.refresh(row, names.catalog());
                    SqlType source = Converter.fieldIndex(current, field) >= 0 ? current : row;
                    return ColumnDef.of(source.fields().get(Converter.fieldIndex(source, field)));
                };
            }
        }
        QualifiedName table = name.qualifier();
        if (table == null) {
            throw errorAt(name, ErrorCode.UNDEFINED_OBJECT, "variable \"" + name + "\" does not exist");
        }
        return names -> {
            SchemaObject relation = relation(table, names);
            ColumnDef column = relation.columns().get(NameResolver.requireColumn(relation, name.last()));
            return new ColumnDef("", column.type(), true, null).withDomain(column.domain());
        };
    }

    private static SchemaObject relation(QualifiedName name, NameResolver names) {
        SchemaObject relation = names.find(name);
        if (relation == null || !relation.hasRowType()) {
            throw names.undefined(name, ObjectKind.TABLE);
        }
        return relation;
    }

    private Step handlers(Step body, List<PlStatement.Handler> nodes, BlockScope outer) {
        BlockScope scope = outer.nested(null, false);
        Variable state = scope.declare("sqlstate", SqlType.TEXT, true);
        Variable message = scope.declare("sqlerrm", SqlType.TEXT, true);
        List<Predicate<TarnException>> conditions = nodes.stream()
                .map(node -> Conditions.matcher(node.conditions()))
                .toList();
        List<Step> handlers =
                nodes.stream().map(node -> statements(node.body(), scope)).toList();
        SqlType returned = routine != null && returnsSet ? routine.result().type() : null;
        return frame -> {
            Step.@Nullable Jump[] jump = new Step.@Nullable Jump[1];
            Catalog[] undone = new Catalog[1];
            Runnable action = () -> {
                try {
                    jump[0] = body.run(frame);
                } catch (TarnException e) {
                    undone[0] = frame.statements().catalog();
                    throw e;
                }
            };
            frame.statements().atomically(action, scope.unit().readOnly(), error -> {
                frame.afterRollback(undone[0], returned);
                int index = IntStream.range(0, handlers.size())
                        .filter(i -> conditions.get(i).test(error))
                        .findFirst()
                        .orElseThrow(() -> error);
                frame.requireLabels();
                Frame.Caught enclosing = frame.caught;
                frame.caught = new Frame.Caught(error, frame.location, frame.sql);
                frame.sql = null;
                try {
                    frame.set(state.slot(), error.sqlState(), SqlType.TEXT);
                    frame.set(message.slot(), error.primaryMessage(), SqlType.TEXT);
                    jump[0] = handlers.get(index).run(frame);
                } finally {
                    frame.caught = enclosing;
                }
            });
            return jump[0];
        };
    }

    private Step statements(List<PlStatement> nodes, BlockScope scope) {
        Step[] steps = new Step[nodes.size()];
        String[] locations = new String[nodes.size()];
        for (int i = 0; i < steps.length; i++) {
            steps[i] = statement(nodes.get(i), scope);
            locations[i] = location(nodes.get(i));
        }
        return frame -> {
            for (int i = 0; i < steps.length; i++) {
                frame.location = locations[i];
                Step.Jump jump = steps[i].run(frame);
                if (jump != null) {
                    return jump;
                }
            }
            return null;
        };
    }

    private static String location(PlStatement node) {
        return "line " + node.position().line() + " at " + node.keyword();
    }

    private Step statement(PlStatement node, BlockScope scope) {
        if (node instanceof PlStatement.Block block) {
            return block(block, scope);
        } else if (node instanceof PlStatement.Assignment assignment) {
            return assignment(assignment, scope);
        } else if (node instanceof PlStatement.Conditional conditional) {
            return conditional(conditional, scope);
        } else if (node instanceof PlStatement.Loop loop) {
            return loop(loop, scope);
        } else if (node instanceof PlStatement.Jump jump) {
            Step.Jump destination = scope.destination(jump);
            Predicate<Frame> condition = jump.condition() == null ? frame -> true : scope.condition(jump.condition());
            return frame -> condition.test(frame) ? destination : null;
        } else if (node instanceof PlStatement.Return result) {
            return result.next() ? returnNext(result, scope) : returnValue(result, scope);
        } else if (node instanceof PlStatement.ReturnQuery query) {
            return returnQuery(query, scope);
        } else if (node instanceof PlStatement.Raise raise) {
            return new ErrorSteps(scope).raise(raise);
        } else if (node instanceof PlStatement.Assert assertion) {
            return new ErrorSteps(scope).assertion(assertion);
        } else if (node instanceof PlStatement.Diagnostics items) {
            return new ErrorSteps(scope)
                    .diagnostics(
                            items,
                            routine == null
                                    ? 0
                                    : TypeOids.ofObject(routine.definition().id()));
        } else if (node instanceof PlStatement.Execute execute) {
            return new SqlSteps(scope).execute(execute);
        } else if (node instanceof PlStatement.Open open) {
            return new SqlSteps(scope).open(open);
        } else if (node instanceof PlStatement.Fetch fetch) {
            return new SqlSteps(scope).fetch(fetch);
        } else if (node instanceof PlStatement.Close close) {
            return new SqlSteps(scope).close(close);
        }
        PlStatement.EndTransaction end = (PlStatement.EndTransaction) node;
        return Step.of(frame -> {
            Catalog undone = frame.statements().catalog();
            frame.statements().endTransaction(end.commit(), end.chain());
            for (NestedStatements.Activation running : frame.statements().activations()) {
                if (!end.commit() && running instanceof Frame caller) {
                    caller.afterRollback(undone, null);
                    caller.requireLabels();
                }
            }
        });
    }

    private static Step assignment(PlStatement.Assignment node, BlockScope scope) {
        Target target = Target.of(node.target(), node.selectors(), scope);
        Fragment value = scope.fragment(node.value());
        target.setSource(value);
        return frame -> {
            Object result = value.evaluate(frame);
            target.assign(frame, result, frame.lastType, frame.lastDomain);
            return null;
        };
    }

    private Step conditional(PlStatement.Conditional node, BlockScope outer) {
        BlockScope scope = outer.nested(null, false);
        Fragment subject = node.subject() == null ? null : outer.fragment(node.subject());
        int slot = subject == null
                ? -1
                : scope.declare(PlStatement.CASE_SUBJECT, null, true, null).slot();
        List<Predicate<Frame>> conditions = new ArrayList<>();
        List<Step> bodies = new ArrayList<>();
        for (PlStatement.Branch branch : node.branches()) {
            conditions.add(scope.condition(branch.condition()));
            bodies.add(statements(branch.body(), scope));
        }
        Step otherwise = node.otherwise() == null ? null : statements(node.otherwise(), scope);
        return frame -> {
            if (subject != null) {
                Object value = subject.evaluate(frame);
                frame.set(slot, value, frame.lastType);
                frame.caseDomain = frame.lastDomain;
            }
            for (int i = 0; i < conditions.size(); i++) {
                if (conditions.get(i).test(frame)) {
                    return bodies.get(i).run(frame);
                }
            }
            if (otherwise == null && node.isCase()) {
                throw new TarnException(ErrorCode.CASE_NOT_FOUND, "case not found").withHint("Add an ELSE branch.");
            }
            return otherwise == null ? null : otherwise.run(frame);
        };
    }

    // Loops

    /** The state of a running loop. */
    private interface Iteration extends AutoCloseable {
        /** Assigns the loop variables, and returns whether the body must run again. */
        boolean next();

        @Override
        default void close() {}
    }

    private Step loop(PlStatement.Loop node, BlockScope outer) {
        BlockScope scope = outer.nested(node.label(), true);
        Function<Frame, Iteration> header = header(node.header(), outer, scope);
        Step body = statements(node.body(), scope);
        String location = location(node);
        boolean setsFound = node.header() != null && !(node.header() instanceof PlStatement.While);
        return frame -> {
            Cancellation cancellation = frame.cancellation();
            Step.Jump jump = null;
            long count = 0;
            try (Iteration iteration = header.apply(frame)) {
                while ((jump == null || jump == scope.next) && iteration.next()) {
                    cancellation.throwIfCancelled();
                    count++;
                    jump = body.run(frame);
                    frame.location = location;
                }
            }
            if (setsFound) {
                frame.setFound(count);
            }
            return jump == scope.exit || jump == scope.next ? null : jump;
        };
    }

    private static Function<Frame, Iteration> header(
            PlStatement.@Nullable Header node, BlockScope outer, BlockScope scope) {
        if (node instanceof PlStatement.While loop) {
            Predicate<Frame> condition = outer.condition(loop.condition());
            return frame -> () -> condition.test(frame);
        } else if (node instanceof PlStatement.ForRange loop) {
            return forRange(loop, outer, scope);
        } else if (node instanceof PlStatement.ForQuery loop) {
            return forQuery(loop, outer);
        } else if (node instanceof PlStatement.ForCursor loop) {
            return forCursor(loop, outer, scope);
        } else if (node instanceof PlStatement.ForEach loop) {
            return forEach(loop, outer);
        }
        return frame -> () -> true;
    }

    private static Function<Frame, Iteration> forRange(PlStatement.ForRange node, BlockScope outer, BlockScope scope) {
        Function<Frame, @Nullable Object> first = outer.value(node.first(), SqlType.INTEGER);
        Function<Frame, @Nullable Object> last = outer.value(node.last(), SqlType.INTEGER);
        Function<Frame, @Nullable Object> step =
                node.step() == null ? frame -> 1L : outer.value(node.step(), SqlType.INTEGER);
        int slot = scope.declare(node.name(), SqlType.INTEGER, false).slot();
        return frame -> {
            long from = (Long) BlockScope.notNull(first.apply(frame), "lower bound of FOR loop");
            long to = (Long) BlockScope.notNull(last.apply(frame), "upper bound of FOR loop");
            long by = (Long) BlockScope.notNull(step.apply(frame), "BY value of FOR loop");
            if (by <= 0) {
                throw new TarnException(
                        ErrorCode.INVALID_PARAMETER_VALUE, "BY value of FOR loop must be greater than zero");
            }
            return new Iteration() {
                private long next = from;

                @Override
                public boolean next() {
                    frame.values[slot] = next;
                    boolean inRange = node.reverse() ? next >= to : next <= to;
                    next += node.reverse() ? -by : by;
                    return inRange;
                }
            };
        };
    }

    private static Function<Frame, Iteration> forQuery(PlStatement.ForQuery node, BlockScope scope) {
        Target target = Target.ofRow(node.targets(), scope);
        Function<Frame, Frame.LoopRows> query = new SqlSteps(scope).loop(node.query());
        SqlSteps.RowTypeCache types = new SqlSteps.RowTypeCache();
        return frame -> new Iteration() {
            private final Frame.LoopRows loop = query.apply(frame);
            private final SqlType type = types.of(loop.columns());
            private boolean started;

            @Override
            public boolean next() {
                Rows row = loop.next();
                boolean found = row != null;
                if (found || !started) {
                    SqlSteps.store(row, type, target, frame);
                }
                started = true;
                return found;
            }

            @Override
            public void close() {
                loop.close();
            }
        };
    }

    private static Function<Frame, Iteration> forCursor(
            PlStatement.ForCursor node, BlockScope outer, BlockScope scope) {
        Function<Frame, NestedStatements.Cursor> open = new SqlSteps(outer).open(node.cursor(), false);
        int nameSlot =
                outer.require(QualifiedName.of(node.cursor().cursor())).variable.slot();
        Target target = Target.of(scope.declare(node.name(), null, false, null));
        return frame -> new Iteration() {
            private final @Nullable Object name = frame.values[nameSlot];
            private final NestedStatements.Cursor cursor = open.apply(frame);
            private final Frame.LoopRows loop = frame.new LoopRows(cursor.remainingRows(), cursor.isSelect(), cursor);
            private final SqlType type = ResultColumn.rowType(cursor.columns());

            @Override
            public boolean next() {
                Rows row = loop.next();
                boolean found = row != null;
                SqlSteps.store(row, type, target, frame);
                return found;
            }

            @Override
            public void close() {
                frame.values[nameSlot] = name;
                loop.close();
                cursor.close();
            }
        };
    }

    private static Function<Frame, Iteration> forEach(PlStatement.ForEach node, BlockScope scope) {
        Target target = node.targets().size() == 1
                ? Target.of(node.targets().get(0), scope)
                : Target.ofRow(node.targets(), scope);
        Converter declared = target.type();
        Fragment array = scope.fragment(node.array());
        if (!array.isString()) {
            array.assignedTo(declared);
        }
        boolean isArray = declared != null && declared.type().kind() == TypeKind.ARRAY;
        return frame -> {
            Object value = BlockScope.notNull(array.evaluate(frame), "FOREACH expression");
            SqlType type = frame.lastType;
            if (type.kind() != TypeKind.ARRAY) {
                throw new TarnException(
                        ErrorCode.DATATYPE_MISMATCH, "FOREACH expression must yield an array, not type " + type);
            }
            int dimensions = ArrayShape.of(value).dimensions();
            if (node.slice() > dimensions) {
                throw new TarnException(
                        ErrorCode.ARRAY_SUBSCRIPT_ERROR,
                        "slice dimension (" + node.slice() + ") is out of the valid range 0.." + dimensions);
            }
            if (isArray != (node.slice() > 0)) {
                throw new TarnException(
                        ErrorCode.DATATYPE_MISMATCH,
                        "FOREACH loop variable must be of an array type if and only if SLICE is used");
            }
            DomainDef.Use domain = ExpressionDomains.element((DomainDef.Use) frame.lastDomain, isArray);
            Iterator<?> items = ArrayShape.split(value, node.slice()).iterator();
            return () -> {
                boolean found = items.hasNext();
                if (found) {
                    target.assign(frame, items.next(), isArray ? type : type.element(), domain);
                }
                return found;
            };
        };
    }

    // Results

    private @Nullable Object outputs(Frame frame) {
        @Nullable Object[] row = new @Nullable Object[outputs.size()];
        for (int i = 0; i < row.length; i++) {
            Variable output = outputs.get(i);
            SqlType declared = outputTypes.get(i);
            SqlType type = frame.types[output.slot()];
            row[i] = frame.values[output.slot()];
            if (type.isVersionOf(declared) && !type.equals(declared)) {
                row[i] = Casts.cast(row[i], type, declared);
            } else if (output.type() == null && row[i] != null && !haveSameFields(type.fields(), declared.fields())) {
                throw new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED,
                        "cannot change the fields of INOUT parameter \"" + output.name() + "\"");
            }
        }
        return row.length == 1 ? row[0] : Arrays.asList(row);
    }

    /** Returns whether a row can be returned unchanged. Its types may differ as text and varchar do. */
    private static boolean haveSameFields(List<SqlType.Field> actual, List<SqlType.Field> declared) {
        boolean same = actual.size() == declared.size();
        for (int i = 0; same && i < actual.size(); i++) {
            same = actual.get(i).name().equals(declared.get(i).name())
                    && Casts.isIdentity(
                            actual.get(i).type(), declared.get(i).type().unconstrained());
        }
        return same;
    }

    private Step returnValue(PlStatement.Return node, BlockScope scope) {
        boolean needsValue = !returnsSet && !returnsNothing && outputs.isEmpty();
        if (needsValue) {
            Function<Frame, Supplier<@Nullable Object>> value = result(node, scope);
            return frame -> {
                frame.returned = value.apply(frame);
                return Step.Jump.RETURN;
            };
        }
        if (node.value() != null) {
            throw errorAt(
                    node,
                    routine != null && routine.definition().procedure()
                            ? ErrorCode.SYNTAX_ERROR
                            : ErrorCode.DATATYPE_MISMATCH,
                    "RETURN cannot have a parameter in a routine "
                            + (returnsSet
                                    ? "that returns a set"
                                    : outputs.isEmpty() ? "without a result" : "with OUT parameters"));
        }
        return frame -> Step.Jump.RETURN;
    }

    /** Compiles the expression of RETURN or RETURN NEXT. Its evaluation returns the conversion to the result type. */
    private Function<Frame, Supplier<@Nullable Object>> result(PlStatement.Return node, BlockScope scope) {
        if (node.value() == null) {
            throw errorAt(node, ErrorCode.SYNTAX_ERROR, "missing expression after RETURN");
        }
        Routine function = Objects.requireNonNull(routine);
        SchemaObject table = function.table();
        Converter converter =
                table == null ? scope.converter(function.result()) : scope.converter(rowTypeOfTrigger(scope));
        Fragment expression = scope.fragment(node.value()).assignedTo(converter);
        if (expression.isString() && converter.type().kind() != TypeKind.ROW) {
            return frame -> () -> expression.evaluate(frame, converter); // The evaluation can already convert.
        }
        boolean untyped = hasUntypedField(node.value());
        return frame -> {
            Object value = expression.evaluate(frame);
            SqlType type = frame.lastType;
            SqlType.Domain domain = frame.lastDomain;
            boolean isRow = value != null && converter.type().kind() == TypeKind.ROW;
            if (isRow && type.kind() != TypeKind.ROW) {
                throw new TarnException(
                        ErrorCode.DATATYPE_MISMATCH,
                        "cannot return non-composite value from function returning composite type");
            }
            return () -> {
                if (isRow && untyped) {
                    throw new TarnException(ErrorCode.DATATYPE_MISMATCH, RECORD_MISMATCH)
                            .withHint("Cast each string constant and NULL in the row to the type of its field.");
                }
                if (isRow && !type.isVersionOf(converter.type())) {
                    SqlType expected = converter.forSource(type, frame).type();
                    Converter.requireSameTypes(type.fields(), expected.fields(), RECORD_MISMATCH);
                    Converter.requireFit(value, type, expected, RECORD_MISMATCH);
                }
                return converter.convert(value, type, domain, frame);
            };
        };
    }

    /** Returns whether an expression constructs a row with a field of type unknown, which matches no declared type. */
    private static boolean hasUntypedField(Sql value) {
        return value.statement() instanceof Select select
                && select.items().size() == 1
                && select.items().get(0) instanceof SelectItem.SelectExpression item
                && item.expression() instanceof RowConstructor row
                && row.values().stream()
                        .anyMatch(field ->
                                field instanceof Literal.StringLiteral || field instanceof Literal.NullLiteral);
    }

    /** Returns the same instance that NEW and OLD start with, which makes comparisons cheap. */
    private static SqlType rowTypeOfTrigger(BlockScope scope) {
        return scope.unit().slots().get(PlPgSql.NEW);
    }

    private void requireSet(PlStatement node) {
        if (!returnsSet) {
            throw errorAt(
                    node, ErrorCode.DATATYPE_MISMATCH, "cannot use " + node.keyword() + " in a non-SETOF function");
        }
    }

    private Step returnNext(PlStatement.Return node, BlockScope scope) {
        requireSet(node);
        if (!outputs.isEmpty() && node.value() != null) {
            throw errorAt(
                    node,
                    ErrorCode.DATATYPE_MISMATCH,
                    "RETURN NEXT cannot have a parameter in a routine with OUT parameters");
        }
        Function<Frame, @Nullable Object> value =
                outputs.isEmpty() ? result(node, scope).<@Nullable Object>andThen(Supplier::get) : this::outputs;
        // As in PostgreSQL, a null row becomes a row of NULLs.
        SqlType type = Objects.requireNonNull(routine).result().type();
        Object missing =
                type.kind() == TypeKind.ROW ? Collections.nCopies(type.fields().size(), null) : null;
        return Step.of(frame -> {
            Object row = value.apply(frame);
            Objects.requireNonNull(frame.call.rows()).accept(row == null ? missing : row);
        });
    }

    private Step returnQuery(PlStatement.ReturnQuery node, BlockScope scope) {
        requireSet(node);
        Function<Frame, Rows> query = new SqlSteps(scope).query(node.query());
        SqlType result = Objects.requireNonNull(routine).result().type();
        boolean isRow = result.kind() == TypeKind.ROW;
        Converter converter = scope.converter(routine.result());
        return Step.of(frame -> {
            try (Rows rows = query.apply(frame)) {
                SqlType type = ResultColumn.rowType(rows.columns());
                SqlType expected = isRow ? converter.forSource(type, frame).type() : result;
                Converter.requireSameTypes(
                        type.fields(),
                        isRow ? expected.fields() : List.of(new SqlType.Field("", result)),
                        QUERY_MISMATCH);
                SqlType from = isRow ? type : type.fields().get(0).type();
                SqlType.Domain domain = isRow ? null : type.fields().get(0).domain();
                long count = 0;
                for (; rows.next(); count++) {
                    Object value = isRow ? Arrays.asList(rows.toArray()) : rows.get(0);
                    if (isRow) {
                        Converter.requireFit(value, type, expected, QUERY_MISMATCH);
                    }
                    Objects.requireNonNull(frame.call.rows()).accept(converter.convert(value, from, domain, frame));
                }
                frame.rowCount = count;
                frame.setFound(count);
            }
        });
    }
}
