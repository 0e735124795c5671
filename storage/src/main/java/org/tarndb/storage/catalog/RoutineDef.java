package org.tarndb.storage.catalog;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.SqlType;

/**
 * A stored function or procedure. Routines in a schema can share a name if their input types differ.
 *
 * @param parameters the parameters, followed by the columns of RETURNS TABLE
 * @param result the declared result. It is the type of the only output parameter, or {@code record} for several.
 * @param body the source text. A body that is not a {@link Form#STRING} consists of statements with qualified names.
 */
@Stored(50)
public record RoutineDef(
        @Stored(1) long id,
        @Stored(2) ObjectName name,
        @Stored(3) boolean procedure,
        @Stored(4) List<Parameter> parameters,
        @Stored(5) Parameter result,
        @Stored(6) boolean returnsSet,
        @Stored(7) String language,
        @Stored(8) Form form,
        @Stored(9) StoredSql body,
        @Stored(10) Attributes attributes)
        implements SchemaObject {

    public static final String SQL = "sql";

    /** The syntax of a body. Only a string resolves its names when it runs, and has no dependencies. */
    public enum Form {
        STRING,
        /** {@code RETURN expression}, which is stored as a SELECT. */
        RETURN,
        ATOMIC,
        /** The options of an aggregate, which are stored as a SELECT that calls its functions. */
        AGGREGATE
    }

    /** The direction in which a value is passed. */
    public enum Mode {
        IN,
        OUT,
        INOUT,
        VARIADIC,
        TABLE;

        public boolean isInput() {
            return this != OUT && this != TABLE;
        }

        public boolean isOutput() {
            return this != IN && this != VARIADIC;
        }
    }

    /**
     * A parameter or a result.
     *
     * @param value the name, which may be empty, the type and the default. The type is UNKNOWN for a pseudo-type.
     */
    public record Parameter(
            @Stored(1) ColumnDef value,
            @Stored(2) Mode mode,
            @Stored(value = 3, nullable = true) @Nullable PseudoType pseudo) {

        public static Parameter of(PseudoType pseudo) {
            return new Parameter(new ColumnDef("", SqlType.UNKNOWN, true, null), Mode.OUT, pseudo);
        }

        public String name() {
            return value.name();
        }

        public long typeOid() {
            return pseudo == null ? value.typeOid() : pseudo.oid();
        }

        public boolean isPolymorphic() {
            return pseudo != null && pseudo.isPolymorphic();
        }

        public Parameter withValue(ColumnDef newValue) {
            return new Parameter(newValue, mode, pseudo);
        }

        /** Returns the name of the type, for messages. */
        public String typeName() {
            if (pseudo != null) {
                return pseudo.sqlName();
            }
            return value.domain() != null
                    ? value.domain().toString()
                    : value.type().toString().replaceFirst("^bpchar", "character");
        }
    }

    /**
     * The properties that ALTER FUNCTION can change. The optimizer uses only the volatility, strictness and rows.
     *
     * @param parallel {@code safe}, {@code restricted} or {@code unsafe}
     * @param settings the configuration parameters that are set during a call, in the order of their clauses
     */
    public record Attributes(
            @Stored(1) Volatility volatility,
            @Stored(2) boolean strict,
            @Stored(3) boolean securityDefiner,
            @Stored(4) boolean leakproof,
            @Stored(5) String parallel,
            @Stored(6) String cost,
            @Stored(7) String rows,
            @Stored(8) Map<String, String> settings) {

        public Attributes {
            settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
        }

        public static Attributes initial(boolean returnsSet) {
            return new Attributes(
                    Volatility.VOLATILE, false, false, false, "unsafe", "100", returnsSet ? "1000" : "0", Map.of());
        }

        /** Returns whether a call changes the current user or a setting. */
        public boolean changesSession() {
            return securityDefiner || !settings.isEmpty();
        }
    }

    public RoutineDef {
        parameters = List.copyOf(parameters);
    }

    public List<Parameter> inputs() {
        return parameters.stream().filter(parameter -> parameter.mode.isInput()).toList();
    }

    public List<Parameter> outputs() {
        return parameters.stream()
                .filter(parameter -> parameter.mode.isOutput())
                .toList();
    }

    /** Returns the OIDs of the input types, which identify an overload. */
    public List<Long> inputOids() {
        return inputs().stream().map(Parameter::typeOid).toList();
    }

    public boolean returnsTrigger() {
        return result.pseudo == PseudoType.TRIGGER;
    }

    public boolean isAggregate() {
        return form == Form.AGGREGATE;
    }

    public boolean returnsVoid() {
        return result.pseudo == PseudoType.VOID;
    }

    public Volatility volatility() {
        return attributes.volatility;
    }

    /** Returns the name and the input types, such as {@code f(integer,text)}. */
    public String signature() {
        return inputs().stream().map(Parameter::typeName).collect(Collectors.joining(",", name + "(", ")"));
    }

    /** Returns a number that distinguishes the routine from its overloads, and that a dump preserves. */
    public long signatureHash() {
        return Integer.toUnsignedLong(signature().hashCode());
    }

    /** Returns the parameters and the result. */
    public Stream<Parameter> parametersAndResult() {
        return Stream.concat(parameters.stream(), Stream.of(result));
    }

    @Override
    public ObjectKind kind() {
        return procedure ? ObjectKind.PROCEDURE : ObjectKind.FUNCTION;
    }

    @Override
    public Namespace namespace() {
        return Namespace.ROUTINE;
    }

    @Override
    public String describe() {
        return kind().label() + " " + signature();
    }

    @Override
    public void outline(Outline outline, ObjectGraph others) {
        outline.depend(ObjectAddress.of(this), Dependency.Type.NORMAL, uses());
        if (isRangeConstructor()) {
            outline.depend(ObjectAddress.of(this), Dependency.Type.INTERNAL, body.uses());
        }
    }

    /** Returns whether the routine belongs to a range type, which is the only object that a quoted body can use. */
    public boolean isRangeConstructor() {
        return form == Form.STRING && !body.uses().isEmpty();
    }

    /** Returns the other objects that the signature and the body use. */
    public List<ObjectAddress> uses() {
        Set<ObjectAddress> uses = new LinkedHashSet<>(body.uses());
        for (Parameter parameter : parametersAndResult().toList()) {
            uses.addAll(parameter.value.typeAddresses());
            Stream.ofNullable(parameter.value.expression()).map(StoredSql::uses).forEach(uses::addAll);
        }
        uses.remove(ObjectAddress.of(this));
        return List.copyOf(uses);
    }

    @Override
    public RoutineDef withTypes(UnaryOperator<ColumnDef> replacement) {
        return ColumnDef.withTypes(parametersAndResult().map(Parameter::value).toList(), replacement) == null
                ? this
                : withValues(replacement);
    }

    /** Also updates the routine's own name, because a job may hold a copy of the definition. */
    @Override
    public RoutineDef resolve(NameSource names) {
        return withValues(value -> value.resolve(names))
                .withBody(body.resolve(names))
                .withName(names.object(id) instanceof RoutineDef current ? current.name : name);
    }

    /** Returns a copy in which a function is applied to each parameter and to the result. */
    public RoutineDef withValues(UnaryOperator<ColumnDef> change) {
        UnaryOperator<Parameter> mapped = parameter -> parameter.withValue(change.apply(parameter.value));
        return new RoutineDef(
                id,
                name,
                procedure,
                parameters.stream().map(mapped).toList(),
                mapped.apply(result),
                returnsSet,
                language,
                form,
                body,
                attributes);
    }

    @Override
    public RoutineDef withName(ObjectName newName) {
        return new RoutineDef(id, newName, procedure, parameters, result, returnsSet, language, form, body, attributes);
    }

    public RoutineDef withId(long newId) {
        return new RoutineDef(newId, name, procedure, parameters, result, returnsSet, language, form, body, attributes);
    }

    public RoutineDef withBody(StoredSql newBody) {
        return new RoutineDef(id, name, procedure, parameters, result, returnsSet, language, form, newBody, attributes);
    }

    /** Returns a copy whose body is an empty string. */
    public RoutineDef withoutBody() {
        StoredSql empty = new StoredSql("");
        return new RoutineDef(
                id, name, procedure, parameters, result, returnsSet, language, Form.STRING, empty, attributes);
    }

    public RoutineDef withAttributes(Attributes changed) {
        return new RoutineDef(id, name, procedure, parameters, result, returnsSet, language, form, body, changed);
    }
}
