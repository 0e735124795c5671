package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.statement.CreateRange;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.planner.function.builtin.OperatorClasses;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RangeTypeDef;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.RangeType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * The handler of range types. As in PostgreSQL, their constructors are functions in the catalog, so that calls, stored
 * SQL and indexes need no special case.
 */
public final class RangeTypeHandler extends ObjectHandler<RangeTypeDef> {
    RangeTypeHandler() {
        super(ObjectKind.TYPE, RangeTypeDef.class);
    }

    public static void create(DdlContext ddl, CreateRange node) {
        ObjectName name = TypeHandler.reserveName(ddl, node.name());
        Map<String, TypeName> attributes = attributes(node);
        TypeName subtype = attributes.get("subtype");
        if (subtype == null) {
            throw errorAt(node, ErrorCode.SYNTAX_ERROR, "type attribute \"subtype\" is required");
        }
        TypeName explicit = attributes.get("multirange_type_name");
        String derived = name.name().contains("range")
                ? name.name().replaceFirst("range", "multirange")
                : name.name() + "_multirange";
        ObjectName multiName = TypeHandler.reserveName(
                ddl, explicit != null ? explicit.name() : Identifiers.qualified(List.of(name.schema(), derived)));
        RangeType.Definition definition = new RangeType.Definition(
                subtype(ddl, subtype),
                new RangeType.Name(ddl.schema().nextId(), name.schema(), name.name()),
                new RangeType.Name(ddl.schema().nextId(), multiName.schema(), multiName.name()));
        RangeType range = definition.type(false);
        RangeType multirange = definition.type(true);
        ddl.own(ddl.schema().createObject(unused -> new RangeTypeDef(range)));
        ddl.schema().createObject(unused -> new RangeTypeDef(multirange));
        SqlType bound = definition.subtype();
        addConstructor(ddl, range, "_pg_range(NULL::%s, $1, $2, '[)')", bound, bound);
        addConstructor(ddl, range, "_pg_range(NULL::%s, $1, $2, $3)", bound, bound, SqlType.TEXT);
        addConstructor(ddl, multirange, "'{}'::%s");
        addConstructor(ddl, multirange, "$1::%s", range);
        addConstructor(ddl, multirange, "_pg_multirange(NULL::%s, $1)", SqlType.array(range));
    }

    /** Returns the attributes by name. A {@code subtype_diff} only tunes PostgreSQL's GiST, and is discarded. */
    private static Map<String, TypeName> attributes(CreateRange node) {
        Map<String, TypeName> attributes = new HashMap<>();
        for (CreateRange.Attribute attribute : node.attributes()) {
            String name = attribute.name().text();
            if (Set.of("canonical", "collation", "subtype_opclass").contains(name)) {
                throw StatementErrors.unsupported("type attribute \"" + name + "\"", attribute.name());
            } else if (!Set.of("subtype", "subtype_diff", "multirange_type_name")
                    .contains(name)) {
                throw errorAt(
                        attribute.name(), ErrorCode.SYNTAX_ERROR, "type attribute \"" + name + "\" not recognized");
            } else if (attributes.put(name, attribute.value()) != null) {
                throw errorAt(attribute.name(), ErrorCode.SYNTAX_ERROR, "conflicting or redundant options");
            }
        }
        return attributes;
    }

    private static SqlType subtype(DdlContext ddl, TypeName name) {
        ColumnDef value = TypeNames.declare(name, ddl.names());
        SqlType type = value.type().unconstrained();
        if (value.domain() != null
                || !value.typeAddresses().isEmpty()
                || type.isPseudoType()
                || type.kind() == TypeKind.ARRAY
                || type instanceof RangeType) {
            throw StatementErrors.unsupported("a range over a type that is not a built-in scalar type", name);
        }
        if (!Collation.of(ddl.catalog().collation().passTo(value.type())).sortsByCodePoint()) {
            throw StatementErrors.unsupported("a range over strings with an ICU collation", name);
        }
        OperatorClasses.find(OperatorClasses.of(List.of()), IndexMethod.BTREE, null, type); // It must have an order.
        return type;
    }

    private static void addConstructor(DdlContext ddl, RangeType result, String expression, SqlType... inputs) {
        RoutineDef routine = new RoutineDef(
                0,
                new ObjectName(result.definition().range().schema(), result.shortName()),
                false,
                Stream.of(inputs)
                        .map(type -> parameter(
                                type, type.kind() == TypeKind.ARRAY ? RoutineDef.Mode.VARIADIC : RoutineDef.Mode.IN))
                        .toList(),
                parameter(result, RoutineDef.Mode.OUT),
                false,
                RoutineDef.SQL,
                RoutineDef.Form.STRING,
                new StoredSql(
                        "SELECT " + expression.formatted(DdlGenerator.type(result)),
                        TypeDef.addressesOf(result.rangeType()),
                        List.of()),
                new RoutineDef.Attributes(
                        Volatility.IMMUTABLE, result.isMultirange(), false, false, "safe", "1", "0", Map.of()));
        ddl.schema().createObject(routine::withId);
    }

    private static RoutineDef.Parameter parameter(SqlType type, RoutineDef.Mode mode) {
        return new RoutineDef.Parameter(new ColumnDef("", type, true, null), mode, null);
    }

    @Override
    void dump(RangeTypeDef type, DdlScript script) {
        RangeType range = type.range();
        if (!range.isMultirange()) {
            script.create(
                    type,
                    "CREATE TYPE " + DdlGenerator.name(type) + " AS RANGE (subtype = "
                            + DdlGenerator.type(range.subtype()) + ", multirange_type_name = "
                            + DdlGenerator.type(range.multirangeType()) + ")");
        }
    }
}
