package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.AlterRoutine;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.RoutineOption;
import org.tarndb.parser.ast.statement.SetVariable;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.Routines;
import org.tarndb.planner.analyzer.SettingValues;
import org.tarndb.planner.catalog.PgRoutines;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.RoutineDef.Attributes;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;

/** The handler of functions and procedures, and ALTER FUNCTION. */
public final class RoutineHandler extends ObjectHandler<RoutineDef> {

    private final ObjectType type;

    RoutineHandler(ObjectType type) {
        super(ObjectKind.FUNCTION, RoutineDef.class);
        this.type = type;
    }

    @Override
    boolean exists(NameResolver names, QualifiedName name) {
        return Routines.find(names, type, name) != null;
    }

    @Override
    SchemaObject resolve(NameResolver names, QualifiedName name) {
        return Routines.require(names, type, name);
    }

    @Override
    boolean includes(SchemaObject object) {
        return type == ObjectType.ROUTINE
                ? object.kind().isRoutine()
                : object.kind().name().equals(type.name());
    }

    public static void alter(DdlContext ddl, AlterRoutine node) {
        RoutineDef old = (RoutineDef) Objects.requireNonNull(ddl.lock(node.name(), node.type(), false));
        if (old.isAggregate()) {
            throw errorAt(node, ErrorCode.WRONG_OBJECT_TYPE, old.signature() + " is an aggregate function");
        }
        replace(ddl, old, withOptions(ddl, old, node.options()));
    }

    /** Replaces a locked routine, and rebuilds the indexes whose entries may change. */
    static void replace(DdlContext ddl, RoutineDef old, RoutineDef routine) {
        ddl.schema().replaceObject(routine);
        // A migration may repeat a definition, or change attributes that do not affect the result.
        Attributes before = old.attributes();
        Attributes after = routine.attributes();
        if (!old.withAttributes(after).equals(routine)
                || before.strict() != after.strict()
                || before.securityDefiner() != after.securityDefiner()
                || !before.settings().equals(after.settings())) {
            rebuildIndexes(ddl, true, index -> calls(ddl, index, routine));
        }
    }

    /** Rebuilds the user's unique indexes whose quoted bodies may find a routine under its new name. */
    static void afterNewName(DdlContext ddl, RoutineDef routine) {
        rebuildIndexes(
                ddl,
                true,
                index -> index.index().unique()
                        && !index.index().shape().uses().contains(ObjectAddress.of(routine))
                        && calls(ddl, index, routine)
                        && ddl.latestAuthorizer().owns(ObjectAddress.of(index.table())));
    }

    private static boolean calls(DdlContext ddl, IndexEntries index, RoutineDef routine) {
        return index.index().shape().routines(ddl.schema().latestCatalog()).stream()
                .anyMatch(called -> called.id() == routine.id());
    }

    /**
     * Evaluates some of the indexes that call stored functions again, so that a unique one finds all duplicates.
     *
     * @param allowsJob whether a job can carry the changed definition
     */
    static void rebuildIndexes(DdlContext ddl, boolean allowsJob, Predicate<IndexEntries> isAffected) {
        for (TableDef table : ddl.schema().latestCatalog().tables()) {
            for (IndexEntries index : table.filledIndexes()) {
                if (isAffected.test(index)) {
                    ddl.latestAuthorizer().requireOwner(table); // An error of the build can reveal a row.
                    ddl.schema().lock(table);
                    IndexDef current = ddl.current(table).index(index.index().id());
                    if (current != null && (index.isTask() || !current.isActive())) {
                        throw new TarnException(
                                ErrorCode.OBJECT_IN_USE, "index \"" + current.name() + "\" is being built");
                    } else if (current != null && allowsJob && ddl.schema().isOnline()) {
                        CreateIndexPlan.recreate(ddl, ddl.current(table), current);
                    } else if (current != null) {
                        ddl.schema().indexes().reindex(ddl.current(table), current.name(), (locked, shape) -> "");
                    }
                }
            }
        }
    }

    @Override
    void rename(DdlContext ddl, RoutineDef routine, ObjectName name) {
        if (name.equals(routine.name())) {
            throw new TarnException(ErrorCode.DUPLICATE_FUNCTION, routine.describe() + " already exists");
        }
        super.rename(ddl, routine, name);
        afterNewName(ddl, routine);
    }

    /** Applies the clauses other than AS and LANGUAGE. */
    static RoutineDef withOptions(DdlContext ddl, RoutineDef routine, List<RoutineOption> options) {
        Attributes old = routine.attributes();
        Map<RoutineOption.Kind, String> values = new EnumMap<>(RoutineOption.Kind.class);
        Map<String, String> settings = new LinkedHashMap<>(old.settings());
        for (RoutineOption option : options) {
            switch (option.kind()) {
                case AS, LANGUAGE, SECURITY_DEFINER -> {}
                case SET -> set(ddl, option, settings);
                default -> check(ddl, routine, option);
            }
            values.put(option.kind(), option.value());
        }
        BiFunction<RoutineOption.Kind, Object, String> value =
                (kind, before) -> values.getOrDefault(kind, before.toString());
        return routine.withAttributes(new Attributes(
                Volatility.valueOf(value.apply(RoutineOption.Kind.VOLATILITY, old.volatility())
                        .toUpperCase(Locale.ROOT)),
                Boolean.parseBoolean(value.apply(RoutineOption.Kind.STRICT, old.strict())),
                Boolean.parseBoolean(value.apply(RoutineOption.Kind.SECURITY_DEFINER, old.securityDefiner())),
                Boolean.parseBoolean(value.apply(RoutineOption.Kind.LEAKPROOF, old.leakproof())),
                value.apply(RoutineOption.Kind.PARALLEL, old.parallel()),
                SqlType.REAL.format(number(value.apply(RoutineOption.Kind.COST, old.cost())), ZoneOffset.UTC),
                SqlType.REAL.format(number(value.apply(RoutineOption.Kind.ROWS, old.rows())), ZoneOffset.UTC),
                settings));
    }

    private static Double number(String text) {
        return (Double) SqlType.REAL.parse(text, ZoneOffset.UTC);
    }

    private static void check(DdlContext ddl, RoutineDef routine, RoutineOption option) {
        RoutineOption.Kind kind = option.kind();
        if (routine.procedure()) {
            throw errorAt(option, ErrorCode.INVALID_FUNCTION_DEFINITION, "invalid attribute in procedure definition");
        }
        if ((kind == RoutineOption.Kind.COST || kind == RoutineOption.Kind.ROWS) && number(option.value()) <= 0) {
            throw errorAt(option, ErrorCode.INVALID_PARAMETER_VALUE, kind + " must be positive");
        }
        if (kind == RoutineOption.Kind.ROWS && !routine.returnsSet()) {
            throw errorAt(
                    option, ErrorCode.INVALID_PARAMETER_VALUE, "ROWS is only allowed if the function returns a set");
        }
        if (kind == RoutineOption.Kind.LEAKPROOF && Boolean.parseBoolean(option.value())) {
            ddl.session().authorizer().requireAdministrator("define a leakproof function");
        }
    }

    private static void set(DdlContext ddl, RoutineOption option, Map<String, String> settings) {
        SessionServices session = ddl.session().services();
        String name = option.value();
        SetVariable clause = option.setting();
        if (name.equals("all") && clause != null && clause.values().isEmpty()) {
            settings.clear();
            return;
        }
        String value = clause == null
                ? Objects.requireNonNullElse(session.setting(name), "")
                : clause.values().isEmpty()
                        ? null
                        : SettingValues.ofList(
                                name,
                                clause.values(),
                                ddl.session().context().session().style());
        if (value == null) {
            settings.remove(name);
        } else {
            session.checkSetting(name, value);
            settings.put(name, value);
        }
    }

    @Override
    void dump(RoutineDef routine, DdlScript script) {
        if (routine.isRangeConstructor()) {
            return;
        }
        Predicate<ColumnDef> hasCyclicDefault =
                value -> value.expression() != null && script.mayCloseCycle(routine, value.expression());
        if (routine.isAggregate()
                || !(script.mayCloseCycle(routine, routine.body())
                        || routine.inputs().stream()
                                .map(RoutineDef.Parameter::value)
                                .anyMatch(hasCyclicDefault))) {
            script.create(routine, definition(routine, false, script));
            return;
        }
        // No order of creation works for a cycle, so the routine starts with an empty body and null defaults.
        RoutineDef empty = routine.withoutBody()
                .withValues(value -> hasCyclicDefault.test(value) ? value.withDefault(new StoredSql("NULL")) : value);
        script.create(routine, definition(empty, false, script));
        script.replaceLater(routine, empty.uses(), definition(routine, true, script));
    }

    private static String definition(RoutineDef routine, boolean orReplace, DdlScript script) {
        return PgRoutines.definition(routine, orReplace, script.ddl.definitions, RoutineHandler::typeName)
                .strip();
    }

    static String typeName(ColumnDef value) {
        return DdlGenerator.declaredType(value.withType(
                value.type().baseType().equals(SqlType.NAME) ? value.type() : Collation.DEFAULT.applyTo(value.type())));
    }
}
