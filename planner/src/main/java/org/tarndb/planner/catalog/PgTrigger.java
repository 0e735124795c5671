package org.tarndb.planner.catalog;

import static org.tarndb.parser.Identifiers.quote;

import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.catalog.TriggerDef.Event;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeOids;

/** A trigger with its table or view. */
public record PgTrigger(SchemaObject relation, TriggerDef trigger) {
    /** PostgreSQL's OID of the built-in trigger function. */
    private static final long SUPPRESS_REDUNDANT_UPDATES_OID = 1291;

    public static Stream<PgTrigger> of(SchemaObject relation) {
        return relation.triggers().stream().map(trigger -> new PgTrigger(relation, trigger));
    }

    public long oid() {
        return TypeOids.ofObject(trigger.id());
    }

    public long functionOid() {
        return trigger.function() == null
                ? SUPPRESS_REDUNDANT_UPDATES_OID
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
    public String definition(PgNames names, boolean pretty) {
        return definition(
                names.objects().catalog(),
                object -> object == relation && !pretty ? PgNames.qualified(object.name()) : names.print(object),
                pretty);
    }

    /** Returns CREATE TRIGGER with the names that a function prints for the tables and the trigger function. */
    public String definition(Catalog catalog, Function<SchemaObject, String> names, boolean pretty) {
        StringBuilder sql = new StringBuilder(trigger.constraintName() == null ? "CREATE" : "CREATE CONSTRAINT");
        sql.append(" TRIGGER ")
                .append(quote(trigger.name()))
                .append(' ')
                .append(trigger.timing().sql());
        sql.append(trigger.events().stream().map(this::event).collect(Collectors.joining(" OR ", " ", " ON ")));
        sql.append(names.apply(relation));
        SchemaObject referenced = catalog.object(trigger.referencedTableId());
        sql.append(referenced == null ? "" : " FROM " + names.apply(referenced));
        if (trigger.constraintName() != null) {
            sql.append(trigger.deferral().isDeferrable() ? " " : " NOT ").append("DEFERRABLE INITIALLY ");
            sql.append(trigger.deferral().isInitiallyDeferred() ? "DEFERRED" : "IMMEDIATE");
        }
        sql.append(trigger.hasTransitionTables() ? " REFERENCING" : "");
        sql.append(trigger.oldTable() == null ? "" : " OLD TABLE AS " + quote(trigger.oldTable()));
        sql.append(trigger.newTable() == null ? "" : " NEW TABLE AS " + quote(trigger.newTable()));
        sql.append(" FOR EACH ").append(trigger.level());
        sql.append(trigger.condition() == null ? "" : " WHEN (" + condition(pretty) + ")");
        return sql + " " + action(catalog, names);
    }

    private String event(Event event) {
        return event != Event.UPDATE || trigger.columns().isEmpty()
                ? event.name()
                : columnNames().map(Identifiers::quote).collect(Collectors.joining(", ", "UPDATE OF ", ""));
    }

    public @Nullable String condition(boolean pretty) {
        return trigger.condition() == null
                ? null
                : PgExpressions.print(trigger.condition().text(), pretty);
    }

    /** Returns the EXECUTE FUNCTION clause. */
    public String action(Catalog catalog, Function<SchemaObject, String> names) {
        return "EXECUTE FUNCTION "
                + (trigger.function() == null
                        ? TriggerDef.SUPPRESS_REDUNDANT_UPDATES
                        : names.apply(catalog.containerOf(trigger.function())))
                + trigger.arguments().stream().map(SqlType.TEXT::literal).collect(Collectors.joining(", ", "(", ")"));
    }
}
