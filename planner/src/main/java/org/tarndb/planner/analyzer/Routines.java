package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.RoutineParameter;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.catalog.PgRoutines;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.function.Coercions;
import org.tarndb.planner.function.Routine;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.OperatorDef;
import org.tarndb.storage.catalog.PseudoType;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.RoutineDef.Parameter;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/** The lookup of stored routines by name and declared types, and the rules for the result of a SQL body. */
public final class Routines {

    private Routines() {}

    static List<RoutineDef> visible(NameResolver names, QualifiedName name) {
        return PgRoutines.visible(name.texts(), names.path(), names.catalog());
    }

    /** Returns the user-defined operator that a DDL statement names, or null if it or one of its types does not exist. */
    public static @Nullable OperatorDef findOperator(NameResolver names, QualifiedName name) {
        List<Long> oids;
        try {
            oids = Lists.map(
                    ((RoutineParameter.Signature) Objects.requireNonNull(name.signature())).parameters(),
                    operand -> declare(operand, names).typeOid());
        } catch (TarnException e) {
            if (e.code() != ErrorCode.UNDEFINED_OBJECT) {
                throw e;
            }
            return null;
        }
        return PgRoutines.schemasFor(name.texts(), names.path(), names.catalog()).stream()
                .flatMap(schema ->
                        OperatorDef.named(
                                names.catalog(),
                                new ObjectName(schema, name.last().text()))
                                .stream())
                .filter(operator -> operator.operandOids().equals(oids))
                .findFirst()
                .orElse(null);
    }

    /** Returns the routine with exactly the given input types, or null. */
    public static @Nullable RoutineDef find(NameResolver names, QualifiedName name, List<ColumnDef> inputTypes) {
        List<Long> oids = inputTypes.stream().map(ColumnDef::typeOid).toList();
        return visible(names, name).stream()
                .filter(routine -> routine.inputOids().equals(oids))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the routine that a DDL statement names, or null if it or one of its types does not exist.
     *
     * @throws TarnException AMBIGUOUS_FUNCTION, or WRONG_OBJECT_TYPE if the routine is not of the given type
     */
    public static @Nullable RoutineDef find(NameResolver names, ObjectType type, QualifiedName name) {
        try {
            return require(names, type, name);
        } catch (TarnException e) {
            return switch (e.code()) {
                case UNDEFINED_FUNCTION, UNDEFINED_OBJECT, UNDEFINED_SCHEMA, UNDEFINED_TABLE -> null;
                default -> throw e;
            };
        }
    }

    /** Looks up a routine like {@link #find}, but throws UNDEFINED_FUNCTION if it does not exist. */
    public static RoutineDef require(NameResolver names, ObjectType type, QualifiedName name) {
        String label =
                type == ObjectType.PROCEDURE ? "procedure" : type == ObjectType.AGGREGATE ? "aggregate" : "function";
        Predicate<RoutineDef> hasType = routine -> type == ObjectType.AGGREGATE
                ? routine.isAggregate()
                : type == ObjectType.ROUTINE || routine.procedure() == (type == ObjectType.PROCEDURE);
        List<RoutineDef> found = visible(names, name);
        String text = "\"" + name + "\"";
        if (name.signature() instanceof RoutineParameter.Signature signature) {
            List<Parameter> declared = signature.parameters().stream()
                    .map(node -> declare(node, names))
                    .toList();
            text = declared.stream().map(Parameter::typeName).collect(Collectors.joining(", ", name + "(", ")"));
            found = found.stream()
                    .filter(routine -> matches(routine, declared, type != ObjectType.FUNCTION && !signature.hasModes()))
                    .toList();
        } else {
            found = found.stream().filter(hasType).toList();
        }
        if (found.isEmpty()) {
            if (!name.isSimple() && !Catalog.isSystemSchema(names.resolve(name).schema())) {
                names.requireSchema(names.resolve(name).schema());
            }
            throw errorAt(name, ErrorCode.UNDEFINED_FUNCTION, label + " " + text + " does not exist");
        }
        if (found.size() > 1) {
            throw errorAt(name, ErrorCode.AMBIGUOUS_FUNCTION, label + " name \"" + name + "\" is not unique")
                    .withHint("Specify the argument list.");
        }
        if (!hasType.test(found.get(0))) {
            throw errorAt(name, ErrorCode.WRONG_OBJECT_TYPE, text + " is not a " + label);
        }
        return found.get(0);
    }

    /** A procedure can also be named by all its parameters, without their modes. */
    private static boolean matches(RoutineDef routine, List<Parameter> declared, boolean mayListAll) {
        List<Long> inputs = declared.stream()
                .filter(parameter -> parameter.mode().isInput())
                .map(Parameter::typeOid)
                .toList();
        return routine.inputOids().equals(inputs)
                || (mayListAll
                        && routine.parameters().stream()
                                .map(Parameter::typeOid)
                                .toList()
                                .equals(inputs));
    }

    /** Resolves the type of a parameter, and ignores its default. As in PostgreSQL, the type loses its modifiers. */
    public static Parameter declare(RoutineParameter node, NameResolver names) {
        String name = node.name() == null ? "" : node.name().text();
        RoutineDef.Mode mode = RoutineDef.Mode.valueOf(node.mode().name());
        String typeName = node.type().builtinName();
        PseudoType pseudo = node.ofColumn() ? null : PseudoType.find(typeName);
        if (pseudo != null && !node.type().array()) {
            return new Parameter(new ColumnDef(name, SqlType.UNKNOWN, true, null), mode, pseudo);
        }
        if (pseudo != null
                || Set.of("any", "cstring", "internal", "event_trigger").contains(typeName)) {
            throw StatementErrors.unsupported("type " + SqlPrinter.print(node.type()) + " in a routine", node);
        }
        ColumnDef value = node.ofColumn() ? column(node.type().name(), names) : TypeNames.declare(node.type(), names);
        boolean keeps = value.domain() != null || value.type().isVector();
        return new Parameter(
                new ColumnDef(name, keeps ? value.type() : value.type().unconstrained(), true, null)
                        .withDomain(value.domain()),
                mode,
                null);
    }

    private static ColumnDef column(QualifiedName name, NameResolver names) {
        QualifiedName table = name.qualifier();
        if (table == null) {
            throw errorAt(name, ErrorCode.SYNTAX_ERROR, "improper %TYPE reference (too few dotted names): " + name);
        }
        SchemaObject relation = names.requireRelation(table);
        return relation.columns().get(NameResolver.requireColumn(relation, name.last()));
    }

    /**
     * Checks the columns of the last statement of a SQL body against the result type.
     *
     * @return true if the columns are the fields of the result, and false if the only column is the result
     * @throws TarnException INVALID_FUNCTION_DEFINITION if they do not match
     */
    public static boolean returnsFields(Routine routine, List<ResultColumn> columns) {
        SqlType type = routine.result().type();
        if (columns.isEmpty()) {
            throw mismatch(routine, "The final statement must be a query or have a RETURNING clause.");
        }
        boolean procedure = routine.definition().procedure();
        boolean severalOutputs = routine.definition().outputs().size() > 1;
        if (columns.size() == 1
                && !(procedure && severalOutputs)
                && Coercions.isAllowed(columns.get(0).type(), type, Coercions.Context.ASSIGNMENT)) {
            return false;
        }
        if (type.kind() != TypeKind.ROW) {
            throw mismatch(
                    routine,
                    columns.size() == 1
                            ? "Actual return type is " + columns.get(0).type() + "."
                            : "The final statement must return exactly one column.");
        }
        if (!routine.returnsUndefinedRecord() && columns.size() != type.fields().size()) {
            throw mismatch(
                    routine,
                    "The final statement returns too "
                            + (columns.size() > type.fields().size() ? "many" : "few") + " columns.");
        }
        for (int i = 0; i < type.fields().size(); i++) {
            SqlType field = type.fields().get(i).type();
            if (!Coercions.isAllowed(columns.get(i).type(), field, Coercions.Context.ASSIGNMENT)) {
                throw mismatch(
                        routine,
                        "The final statement returns " + columns.get(i).type() + " instead of " + field + " at column "
                                + (i + 1) + ".");
            }
        }
        return true;
    }

    /**
     * Returns the position of the first field of a returned row that the length or precision of the result's field would
     * change or reject, or -1. PostgreSQL converts only the separate columns of an SQL function.
     */
    public static int firstMisfit(@Nullable Object row, SqlType actual, SqlType expected) {
        for (int i = 0; row != null && i < expected.fields().size(); i++) {
            SqlType from = actual.fields().get(i).type();
            SqlType to = expected.fields().get(i).type();
            Object value = SqlType.elements(row).get(i);
            if (value != null && TypeOids.modifier(to) >= 0 && !to.equals(from) && !fits(value, from, to)) {
                return i;
            }
        }
        return -1;
    }

    private static boolean fits(Object value, SqlType from, SqlType to) {
        try {
            Object converted = Objects.requireNonNull(Casts.cast(value, from, to, ZoneOffset.UTC));
            return to.format(converted, ZoneOffset.UTC).equals(from.format(value, ZoneOffset.UTC));
        } catch (TarnException e) {
            return false;
        }
    }

    private static TarnException mismatch(Routine routine, String detail) {
        return new TarnException(
                        ErrorCode.INVALID_FUNCTION_DEFINITION,
                        "return type mismatch in function declared to return "
                                + routine.result().type())
                .withDetail(detail);
    }
}
