package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.List;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Precedence;
import org.tarndb.parser.ast.statement.CreateOperator;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.Routines;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.function.builtin.BuiltinFunctions;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.OperatorDef;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.error.ErrorCode;

/** The handler of user-defined operators, with CREATE OPERATOR. */
public final class OperatorHandler extends ObjectHandler<OperatorDef> {
    OperatorHandler() {
        super(ObjectKind.OPERATOR, OperatorDef.class);
    }

    public static void create(DdlContext ddl, CreateOperator node) {
        String symbol = node.name().last().text();
        // IN, BETWEEN, joins, sorts and indexes would all have to follow a user's comparison.
        if (Precedence.isComparison(symbol) || symbol.equals("!=")) {
            throw StatementErrors.unsupported("creating the comparison operator " + symbol, node);
        }
        if (symbol.contains("?")) { // It could be a parameter of JDBC.
            throw StatementErrors.unsupported("creating an operator with a question mark", node);
        }
        ObjectName name = ddl.nameForCreate(node.name(), false);
        if (Routines.find(ddl.names(), ObjectType.FUNCTION, node.function()) == null
                && BuiltinFunctions.REGISTRY.contains(node.function().last().text())) {
            throw StatementErrors.unsupported("an operator on a built-in function", node);
        }
        RoutineDef function = Routines.require(ddl.names(), ObjectType.FUNCTION, node.function());
        if (function.isAggregate() || function.returnsSet()) {
            throw StatementErrors.unsupported("an operator on an aggregate or set-returning function", node);
        }
        ddl.lockUsed(function, name);
        ddl.latestAuthorizer().require(ObjectAddress.of(function), Privilege.EXECUTE);
        ddl.own(ddl.schema().createObject(id -> new OperatorDef(id, name, function.id(), function.inputOids())));
    }

    @Override
    boolean exists(NameResolver names, QualifiedName name) {
        return Routines.findOperator(names, name) != null;
    }

    @Override
    SchemaObject resolve(NameResolver names, QualifiedName name) {
        OperatorDef found = Routines.findOperator(names, name);
        if (found == null) {
            throw errorAt(name, ErrorCode.UNDEFINED_FUNCTION, "operator does not exist: " + name);
        }
        names.path().requireUsage(List.of(found.name().schema(), found.name().name()), names.catalog());
        return found;
    }

    /** Returns the name and the operand types, as they follow DROP OPERATOR. */
    static String signature(OperatorDef operator, Catalog catalog) {
        return name(operator) + " (" + String.join(", ", operandTypes(operator, catalog)) + ")";
    }

    private static String name(OperatorDef operator) {
        return Identifiers.quote(operator.name().schema()) + "."
                + operator.name().name();
    }

    private static List<String> operandTypes(OperatorDef operator, Catalog catalog) {
        return Lists.map(
                operator.function(catalog).inputs(),
                input -> input.pseudo() == null ? RoutineHandler.typeName(input.value()) : input.typeName());
    }

    @Override
    void dump(OperatorDef object, DdlScript script) {
        List<String> types = operandTypes(object, script.catalog);
        script.create(
                object,
                "CREATE OPERATOR " + name(object) + " (FUNCTION = " + DdlGenerator.name(object.function(script.catalog))
                        + ", LEFTARG = " + types.get(0) + ", RIGHTARG = " + types.get(1) + ")");
    }
}
