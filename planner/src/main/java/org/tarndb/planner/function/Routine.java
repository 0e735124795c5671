package org.tarndb.planner.function;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.PseudoType;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.RoutineDef.Parameter;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A stored function or procedure with the actual types of one call. Immutable.
 *
 * @param parameters the name and the actual type of each parameter of the definition
 * @param result the type of the result, or of each row of a set. It is that of the only output parameter, a row of
 *     several, or {@link ResolvedCall#UNDEFINED_RECORD} for a record of unknown fields.
 * @param table the table or view of a trigger, or null
 */
public record Routine(
        RoutineDef definition,
        List<ColumnDef> parameters,
        ColumnDef result,
        @Nullable SchemaObject table) {

    /** Creates a routine whose polymorphic and record parameters get their types from a function of their position. */
    public static Routine instantiate(RoutineDef definition, BiFunction<Parameter, Integer, SqlType> actualTypes) {
        return of(definition, (parameter, position) -> resolve(parameter, position, actualTypes));
    }

    private static Routine of(RoutineDef definition, BiFunction<Parameter, Integer, ColumnDef> values) {
        List<ColumnDef> parameters = new ArrayList<>();
        List<SqlType.Field> fields = new ArrayList<>();
        ColumnDef result = null;
        for (Parameter parameter : definition.parameters()) {
            ColumnDef value = values.apply(parameter, parameters.size());
            parameters.add(value);
            if (parameter.mode().isOutput()) {
                String name = value.name().isEmpty() ? "column" + (fields.size() + 1) : value.name();
                fields.add(new SqlType.Field(name, value.type(), value.domain()));
                result = fields.size() == 1 ? value : new ColumnDef("", SqlType.row(fields), true, null);
            }
        }
        return new Routine(
                definition,
                List.copyOf(parameters),
                result != null ? result : values.apply(definition.result(), -1),
                null);
    }

    private static ColumnDef resolve(
            Parameter parameter, int position, BiFunction<Parameter, Integer, SqlType> actualTypes) {
        ColumnDef value = parameter.value().withDefault(null);
        if (parameter.pseudo() == null) {
            return value;
        }
        return value.withType(
                parameter.pseudo() == PseudoType.VOID ? SqlType.VOID : actualTypes.apply(parameter, position));
    }

    /** Creates a routine with its declared types, which must not be polymorphic. */
    public static Routine of(RoutineDef definition) {
        return instantiate(definition, (parameter, position) -> ResolvedCall.UNDEFINED_RECORD);
    }

    public static Routine ofTrigger(RoutineDef definition, SchemaObject table) {
        return new Routine(definition, List.of(), of(definition).result, table);
    }

    /** Returns a copy with the row type of a column definition list. */
    public Routine withResultType(SqlType type) {
        return new Routine(definition, parameters, result.withType(type), table);
    }

    /** Returns a copy whose strings have the collation of the call's arguments. */
    Routine withCollation(Collation collation) {
        // PostgreSQL derives the collations in an unquoted body when the routine is created.
        Collation inner =
                definition.form() == RoutineDef.Form.STRING ? collation.withExplicit(false) : Collation.DEFAULT;
        UnaryOperator<ColumnDef> collated = value -> value.withType(inner.passTo(value.type()));
        return new Routine(
                definition,
                parameters.stream().map(collated).toList(),
                result.withType(collation.passTo(result.type())),
                table);
    }

    /** Returns a copy in which the polymorphic types of one family resolve to a domain or its array type. */
    public Routine withDomain(DomainDef.Use domain, boolean compatible) {
        SqlType base = domain.definition().value().type();
        return of(definition, (parameter, position) -> {
            ColumnDef value = position < 0 ? result : parameters.get(position);
            PseudoType pseudo = parameter.pseudo();
            if (pseudo == null || !pseudo.isPolymorphic() || pseudo.isCompatible() != compatible) {
                return value;
            }
            boolean array = domain.array() || pseudo.isArray();
            return array && base.kind() == TypeKind.ARRAY
                    ? value
                    : value.withType(array ? SqlType.array(base) : base)
                            .withDomain(new DomainDef.Use(domain.definition(), array));
        });
    }

    public List<ColumnDef> inputs() {
        return IntStream.range(0, parameters.size())
                .filter(i -> definition.parameters().get(i).mode().isInput())
                .mapToObj(parameters::get)
                .toList();
    }

    /** Returns whether the statements of the body must use their caller's read snapshot, and cannot write. */
    public boolean isReadOnly() {
        return definition.volatility() != Volatility.VOLATILE;
    }

    /** Returns whether the declaration allows a call in FROM to be treated as a subquery. */
    public boolean isInlinableSet() {
        return definition.returnsSet()
                && definition.language().equals(RoutineDef.SQL)
                && isReadOnly()
                && !definition.attributes().strict()
                && !definition.attributes().changesSession();
    }

    /** Returns whether the result is a record whose fields the call does not specify. */
    public boolean returnsUndefinedRecord() {
        return result.type().equals(ResolvedCall.UNDEFINED_RECORD);
    }
}
