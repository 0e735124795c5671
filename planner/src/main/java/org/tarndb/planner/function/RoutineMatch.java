package org.tarndb.planner.function;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.DeclaredType.Concrete;
import org.tarndb.planner.function.DeclaredType.Pseudo;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.PseudoType;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.RoutineDef.Parameter;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** An overload matched to one call: its parameters are in the order of the arguments, and VARIADIC is expanded. */
public final class RoutineMatch {

    /**
     * The arguments of a call.
     *
     * @param values the type and the domain of each argument
     * @param names the names of the last arguments
     * @param variadic whether the last argument is marked VARIADIC
     * @param procedure whether the call is a CALL statement, which also has arguments for output parameters
     * @param operator whether the values are the operands of an infix operator
     */
    public record CallSite(
            String name,
            List<ColumnDef> values,
            List<String> names,
            boolean variadic,
            boolean procedure,
            boolean operator) {

        private OverloadResolver resolver() {
            return new OverloadResolver(
                    name, values.stream().map(ColumnDef::type).toList());
        }

        public TarnException undefined() {
            TarnException error = resolver().undefined();
            return procedure
                    ? new TarnException(error.code(), error.primaryMessage().replaceFirst("function", "procedure"))
                            .withHint(error.hint())
                    : error;
        }
    }

    private final @Nullable RoutineDef routine;
    private final Signature signature;
    private final int arguments;

    private RoutineMatch(@Nullable RoutineDef routine, Signature signature, int arguments) {
        this.routine = routine;
        this.signature = signature;
        this.arguments = arguments;
    }

    /**
     * Chooses among stored and built-in overloads. An overload hides those of later schemas that take the same types.
     *
     * @param path the routines of each schema in the search path; a null element stands for the built-in functions
     * @return null if a built-in function is the best, or if no overload accepts the arguments
     * @throws TarnException AMBIGUOUS_FUNCTION
     */
    public static @Nullable RoutineMatch choose(
            CallSite call, List<@Nullable List<RoutineDef>> path, FunctionRegistry registry) {
        Map<List<DeclaredType>, List<RoutineMatch>> visible = new LinkedHashMap<>();
        for (List<RoutineDef> routines : path) {
            Stream<@Nullable RoutineMatch> matches = routines == null
                    ? registry.overloads(call.name.substring(call.name.lastIndexOf('.') + 1)).stream()
                            .filter(overload -> !call.variadic && !call.procedure)
                            .map(overload -> match(null, overload.signature(), call))
                    : routines.stream().map(routine -> match(routine, signatureOf(routine, call), call));
            Map<List<DeclaredType>, List<RoutineMatch>> byTypes = new LinkedHashMap<>();
            matches.forEach(match -> {
                if (match != null) {
                    byTypes.computeIfAbsent(match.types(), unused -> new ArrayList<>())
                            .add(match);
                }
            });
            byTypes.forEach(visible::putIfAbsent);
        }
        List<RoutineMatch> best =
                visible.get(call.values.stream().map(RoutineMatch::concrete).toList());
        if (best == null && call.operator) {
            best = exactOperator(call.values, visible);
        }
        if (best == null) {
            Map<Signature, List<RoutineMatch>> bySignature = new IdentityHashMap<>();
            visible.values().forEach(same -> bySignature.put(same.get(0).signature, same));
            best = bySignature.get(call.resolver().choose(List.copyOf(bySignature.keySet()), signature -> signature));
        }
        if (best == null || best.get(0).routine == null) {
            return null;
        }
        List<RoutineMatch> fixed =
                best.stream().filter(match -> !match.expandsVariadic()).toList();
        if ((fixed.isEmpty() ? best : fixed).size() > 1) {
            throw call.resolver().ambiguous();
        }
        return (fixed.isEmpty() ? best : fixed).get(0);
    }

    /** Looks for the operator that takes an untyped operand as the type of the other one, or else as its base type. */
    private static @Nullable List<RoutineMatch> exactOperator(
            List<ColumnDef> operands, Map<List<DeclaredType>, List<RoutineMatch>> visible) {
        List<ColumnDef> typed = operands.stream()
                .filter(value -> !value.type().equals(SqlType.UNKNOWN))
                .toList();
        return typed.size() != 1
                ? null
                : Stream.of(typed.get(0), typed.get(0).withDomain(null))
                        .map(RoutineMatch::concrete)
                        .flatMap(type -> Stream.ofNullable(visible.get(List.of(type, type))))
                        .findFirst()
                        .orElse(null);
    }

    private static @Nullable RoutineMatch match(@Nullable RoutineDef routine, Signature signature, CallSite call) {
        int count = call.values.size();
        Signature ordered = call.names.isEmpty() ? signature : signature.reorder(count - call.names.size(), call.names);
        return ordered == null || !ordered.acceptsCount(count) ? null : new RoutineMatch(routine, ordered, count);
    }

    private static Signature signatureOf(RoutineDef routine, CallSite call) {
        List<Signature.Parameter> parameters = new ArrayList<>();
        int required = 0;
        boolean variadic = false;
        for (int i = 0; i < routine.parameters().size(); i++) {
            Parameter parameter = routine.parameters().get(i);
            if (parameter.mode().isInput() || call.procedure) {
                variadic = parameter.mode() == RoutineDef.Mode.VARIADIC
                        && !call.variadic
                        && call.values.size() > parameters.size();
                String defaultText = parameter.value().defaultSql();
                parameters.add(new Signature.Parameter(i, parameter.name(), typeOf(parameter, variadic), defaultText));
                required += defaultText == null ? 1 : 0;
            }
        }
        return new Signature(call.name, parameters, required, variadic, List.of());
    }

    /** Returns the type of a parameter, or that of its elements. */
    private static DeclaredType typeOf(Parameter parameter, boolean element) {
        if (parameter.pseudo() == null) {
            return concrete(element ? elementOf(parameter.value()) : parameter.value());
        }
        if (element) {
            return parameter.pseudo().isCompatible() ? Pseudo.ANYCOMPATIBLE : Pseudo.ANYELEMENT;
        }
        return parameter.isPolymorphic() || parameter.pseudo() == PseudoType.RECORD
                ? Pseudo.valueOf(parameter.pseudo().name())
                : new Concrete(SqlType.TEXT);
    }

    /** Returns the element type of a VARIADIC parameter. */
    public static ColumnDef elementOf(ColumnDef array) {
        DomainDef.Use domain = array.domain();
        return array.withType(array.type().element())
                .withDomain(domain == null ? null : new DomainDef.Use(domain.definition(), false));
    }

    private static DeclaredType concrete(ColumnDef value) {
        return new Concrete(value.type().unconstrained(), value.domain() == null ? 0 : value.typeOid());
    }

    private List<DeclaredType> types() {
        return IntStream.range(0, arguments).mapToObj(signature::typeOf).toList();
    }

    public RoutineDef routine() {
        return Objects.requireNonNull(routine);
    }

    /** Returns whether the last arguments are the elements of a VARIADIC array. */
    public boolean expandsVariadic() {
        return signature.variadic();
    }

    /** Returns the position in the definition of the parameter for each argument, and then for each omitted one. */
    public List<Integer> positions() {
        int last = signature.parameters().size() - 1;
        return IntStream.range(0, Math.max(arguments, last + 1))
                .mapToObj(i -> signature.parameters().get(Math.min(i, last)).position())
                .toList();
    }

    /**
     * Determines the actual types.
     *
     * @param types the type of the value for each of the {@link #positions}
     * @throws TarnException DATATYPE_MISMATCH if they do not determine a polymorphic type
     */
    public Routine instantiate(List<SqlType> types) {
        OverloadResolver resolver = new OverloadResolver(signature.name(), types);
        if (types.size() > arguments && !resolver.accepts(signature)) {
            throw new TarnException(
                    ErrorCode.DATATYPE_MISMATCH, "polymorphic arguments and defaults are not all alike");
        }
        List<Integer> positions = positions();
        return Routine.instantiate(routine(), (parameter, position) -> {
                    if (parameter.isPolymorphic()) {
                        return resolver.instantiate(typeOf(parameter, false), signature);
                    }
                    int argument = positions.indexOf(position);
                    return argument >= 0 && types.get(argument).kind() == TypeKind.ROW
                            ? types.get(argument)
                            : ResolvedCall.UNDEFINED_RECORD;
                })
                .withCollation(Collation.of(types));
    }
}
