package org.tarndb.planner.catalog;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.Deferral;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.catalog.TriggerDef.Event;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeOids;

/**
 * A trigger with its table or view.
 *
 * @param internal null unless the trigger only represents a constraint
 */
public record PgTrigger(
        SchemaObject relation, TriggerDef trigger, @Nullable Internal internal) {
    /** The identity of a trigger by which PostgreSQL enforces a foreign key or a deferrable unique key. */
    public record Internal(long oid, PgConstraint constraint, String function) {}

    /** The functions of foreign keys, in the order of their OIDs in PostgreSQL. */
    private static final List<String> KEY_FUNCTIONS = Stream.concat(
                    Stream.of("check_ins", "check_upd"),
                    Stream.of("cascade", "restrict", "setnull", "setdefault", "noaction")
                            .flatMap(action -> Stream.of(action + "_del", action + "_upd")))
            .map(name -> "RI_FKey_" + name)
            .toList();

    private static final long FIRST_KEY_FUNCTION_OID = 1644;
    private static final String UNIQUE_FUNCTION = "unique_key_recheck";
    private static final long UNIQUE_FUNCTION_OID = 1250;

    public PgTrigger(SchemaObject relation, TriggerDef trigger) {
        this(relation, trigger, null);
    }

    /** Returns the names of the built-in trigger functions by their OIDs. */
    public static SortedMap<Long, String> builtInFunctions() {
        SortedMap<Long, String> names = new TreeMap<>(Map.of(UNIQUE_FUNCTION_OID, UNIQUE_FUNCTION));
        KEY_FUNCTIONS.forEach(name -> names.put(FIRST_KEY_FUNCTION_OID + KEY_FUNCTIONS.indexOf(name), name));
        Stream.of(TriggerDef.BuiltIn.values()).forEach(function -> names.put(function.oid(), function.toString()));
        return names;
    }

    /** Returns the internal triggers of a constraint. */
    public static Stream<PgTrigger> enforcing(PgConstraint constraint) {
        ForeignKeyDef key = constraint.foreignKey();
        if (key == null) {
            return constraint.index() == null || !constraint.deferral().isDeferrable()
                    ? Stream.of()
                    : Stream.of(internal(constraint, 0, UNIQUE_FUNCTION, Event.INSERT, Event.UPDATE));
        }
        return Stream.of(
                        internal(constraint, 0, actionFunction(key.onDelete()) + "_del", Event.DELETE),
                        internal(constraint, 1, actionFunction(key.onUpdate()) + "_upd", Event.UPDATE),
                        internal(constraint, 2, KEY_FUNCTIONS.get(0), Event.INSERT),
                        internal(constraint, 3, KEY_FUNCTIONS.get(1), Event.UPDATE))
                .skip(
                        constraint.table().parentPart(key.id()) == null
                                ? 0
                                : 2); // A partition shares the actions of its parent.
    }

    private static String actionFunction(ReferentialAction action) {
        return "RI_FKey_" + action.name().replace("_", "").toLowerCase(Locale.ROOT);
    }

    /** @param position the trigger's position in its constraint. The actions of a foreign key precede its checks. */
    private static PgTrigger internal(PgConstraint constraint, int position, String function, Event... events) {
        ForeignKeyDef key = constraint.foreignKey();
        boolean isAction = key != null && position < 2;
        TableDef parent = Objects.requireNonNull(constraint.index()).table();
        TableDef table = isAction ? parent : constraint.table();
        long oid = constraint.oid() + 1 + position;
        String prefix = key != null
                ? "RI_ConstraintTrigger_" + (isAction ? "a_" : "c_")
                : constraint.type() == 'p' ? "PK_ConstraintTrigger_" : "Unique_ConstraintTrigger_";
        TriggerDef trigger = new TriggerDef(
                0,
                prefix + oid,
                TriggerDef.Timing.AFTER,
                List.of(events),
                true,
                List.of(),
                null,
                null,
                List.of(),
                null,
                null,
                constraint.name(),
                isAction && !function.contains("noaction") ? Deferral.NOT_DEFERRABLE : constraint.deferral(),
                key == null ? 0 : (isAction ? constraint.table() : parent).id(),
                key != null && table.disabledKeyIds().contains(key.id())
                        ? TriggerDef.Mode.DISABLED
                        : TriggerDef.Mode.ORIGIN,
                null);
        return new PgTrigger(table, trigger, new Internal(oid, constraint, function));
    }

    public static Stream<PgTrigger> of(SchemaObject relation) {
        return relation.triggers().stream().map(trigger -> new PgTrigger(relation, trigger));
    }

    public long oid() {
        return internal != null ? internal.oid : TypeOids.ofObject(trigger.id());
    }

    /** Returns the trigger of the partitioned table of which this one is a copy, or 0. */
    public long parentOid() {
        ForeignKeyDef key = internal == null ? null : internal.constraint.foreignKey();
        long id = key == null ? trigger.id() : key.id();
        Long parent =
                relation instanceof TableDef table && (internal == null || key != null) ? table.parentPart(id) : null;
        return parent == null ? 0 : oid() - TypeOids.ofObject(id) + TypeOids.ofObject(parent);
    }

    public long constraintOid() {
        return internal != null ? internal.constraint.oid() : trigger.constraintName() == null ? 0 : oid() + 1;
    }

    public long indexOid() {
        return internal == null
                ? 0
                : Objects.requireNonNull(internal.constraint.index()).oid();
    }

    public long functionOid() {
        if (internal != null) {
            return internal.function.equals(UNIQUE_FUNCTION)
                    ? UNIQUE_FUNCTION_OID
                    : FIRST_KEY_FUNCTION_OID + KEY_FUNCTIONS.indexOf(internal.function);
        }
        return trigger.function() == null
                ? Objects.requireNonNull(trigger.builtIn()).oid()
                : TypeOids.ofObject(trigger.function().id());
    }

    /** Returns the bits of {@code pg_trigger.tgtype}. */
    public int type() {
        int bits = (trigger.forEachRow() ? 1 : 0)
                | switch (trigger.timing()) {
                    case BEFORE -> 2;
                    case AFTER -> 0;
                    case INSTEAD_OF -> 64;
                };
        for (Event event : trigger.events()) {
            bits |= switch (event) {
                case INSERT -> 4;
                case DELETE -> 8;
                case UPDATE -> 16;
                case TRUNCATE -> 32;
            };
        }
        return bits;
    }

    /** Returns the names of the columns of UPDATE OF. */
    public Stream<String> columnNames() {
        return trigger.columns().stream()
                .map(number ->
                        relation.columns().get(relation.ordinalOfNumber(number)).name());
    }

    /** Returns CREATE TRIGGER in PostgreSQL's format. Unless {@code pretty} is true, the table is qualified. */
    public String definition(PgNames names, Definitions definitions, boolean pretty) {
        return definition(
                names.objects().catalog(),
                object -> object == relation && !pretty ? names.qualified(object.name()) : names.print(object),
                definitions,
                pretty);
    }

    /** Returns CREATE TRIGGER with the names that a function prints for the tables and the trigger function. */
    public String definition(
            Catalog catalog, Function<SchemaObject, String> names, Definitions definitions, boolean pretty) {
        StringBuilder sql = new StringBuilder(trigger.constraintName() == null ? "CREATE" : "CREATE CONSTRAINT");
        sql.append(" TRIGGER ")
                .append(definitions.quote(trigger.name()))
                .append(' ')
                .append(trigger.timing().sql());
        sql.append(trigger.events().stream()
                .map(event -> event(event, definitions))
                .collect(Collectors.joining(" OR ", " ", " ON ")));
        sql.append(names.apply(relation));
        SchemaObject referenced = catalog.object(trigger.referencedTableId());
        sql.append(referenced == null ? "" : " FROM " + names.apply(referenced));
        if (trigger.constraintName() != null) {
            sql.append(trigger.deferral().isDeferrable() ? " " : " NOT ").append("DEFERRABLE INITIALLY ");
            sql.append(trigger.deferral().isInitiallyDeferred() ? "DEFERRED" : "IMMEDIATE");
        }
        sql.append(trigger.hasTransitionTables() ? " REFERENCING" : "");
        sql.append(trigger.oldTable() == null ? "" : " OLD TABLE AS " + definitions.quote(trigger.oldTable()));
        sql.append(trigger.newTable() == null ? "" : " NEW TABLE AS " + definitions.quote(trigger.newTable()));
        sql.append(" FOR EACH ").append(trigger.level());
        sql.append(trigger.condition() == null ? "" : " WHEN (" + condition(definitions, pretty) + ")");
        return sql + " " + action(catalog, names, definitions);
    }

    private String event(Event event, Definitions definitions) {
        return event != Event.UPDATE || trigger.columns().isEmpty()
                ? event.name()
                : columnNames().map(definitions::quote).collect(Collectors.joining(", ", "UPDATE OF ", ""));
    }

    public @Nullable String condition(Definitions definitions, boolean pretty) {
        return trigger.condition() == null
                ? null
                : definitions.expression(trigger.condition().text(), relation, null, pretty);
    }

    /** Returns the EXECUTE FUNCTION clause. */
    public String action(Catalog catalog, Function<SchemaObject, String> names, Definitions definitions) {
        return "EXECUTE FUNCTION "
                + (trigger.function() == null
                        ? definitions.quote(
                                Objects.requireNonNull(builtInFunctions().get(functionOid())))
                        : names.apply(catalog.containerOf(trigger.function())))
                + trigger.arguments().stream().map(SqlType.TEXT::literal).collect(Collectors.joining(", ", "(", ")"));
    }
}
