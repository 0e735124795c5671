package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.view;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tarndb.planner.catalog.PgExpressions;
import org.tarndb.planner.catalog.PgTrigger;
import org.tarndb.planner.system.ViewBuilder.Key;
import org.tarndb.planner.system.ViewBuilder.Scan;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.catalog.TriggerDef.Event;
import org.tarndb.storage.type.TypeOids;

/** The views that describe triggers. */
final class TriggerViews {
    /** A trigger for one of its events, or for one of its columns. */
    private record Use<T>(PgTrigger owner, T item) {
        TriggerDef trigger() {
            return owner.trigger();
        }

        ObjectName name() {
            return new ObjectName(owner.relation().name().schema(), trigger().name());
        }
    }

    private TriggerViews() {}

    static ViewBuilder<?> pgTrigger() {
        return view("pg_trigger", scan -> scan.selected().objects().flatMap(scan.objects()::triggersOf))
                .column("oid", PgTrigger::oid)
                .column("tgrelid", t -> TypeOids.ofObject(t.relation().id()))
                .column("tgparentid", PgTrigger::parentOid)
                .column("tgname", t -> t.trigger().name())
                .column("tgfoid", PgTrigger::functionOid)
                .column("tgtype", PgTrigger::type)
                .column("tgenabled", t -> t.trigger().mode().name().charAt(0))
                .column("tgisinternal", t -> t.internal() != null)
                .column(
                        "tgconstrrelid",
                        t -> t.trigger().referencedTableId() == 0
                                ? 0
                                : TypeOids.ofObject(t.trigger().referencedTableId()))
                .column("tgconstrindid", PgTrigger::indexOid)
                .column("tgconstraint", PgTrigger::constraintOid)
                .column("tgdeferrable", t -> t.trigger().deferral().isDeferrable())
                .column("tginitdeferred", t -> t.trigger().deferral().isInitiallyDeferred())
                .column("tgnargs", t -> t.trigger().arguments().size())
                .column(
                        "tgattr",
                        t -> t.trigger().columns().stream()
                                .map(Integer::longValue)
                                .toList())
                .column(
                        "tgargs",
                        t -> t.trigger().arguments().stream()
                                .map(text -> text + '\0')
                                .collect(Collectors.joining())
                                .getBytes(StandardCharsets.UTF_8))
                .column(
                        "tgqual",
                        t -> PgExpressions.tree(
                                t.relation(),
                                Stream.ofNullable(t.trigger().condition())
                                        .map(StoredSql::text)
                                        .toList()))
                .column("tgoldtable", t -> t.trigger().oldTable())
                .column("tgnewtable", t -> t.trigger().newTable())
                .key(Key.OID, "oid")
                .key(Key.REFERENCED_OID, "tgrelid")
                .key(Key.OPTIONAL_OID, "tgconstraint");
    }

    static List<ViewBuilder<?>> standard() {
        return List.of(triggers(), updateColumns());
    }

    private static Stream<PgTrigger> visible(Scan scan) {
        return scan.visible(SchemaObject.class).flatMap(PgTrigger::of);
    }

    private static ViewBuilder<?> triggers() {
        return view(
                        "triggers",
                        scan -> visible(scan)
                                .flatMap(owner -> owner.trigger().events().stream()
                                        .filter(event -> event != Event.TRUNCATE)
                                        .map(event -> new Use<>(owner, event))))
                .name("trigger", Use::name)
                .text("event_manipulation", use -> use.item.name())
                .catalogName("event_object_catalog", use -> true)
                .text("event_object_schema", use -> use.name().schema())
                .column("event_object_table", use -> use.owner.relation().name().name())
                .column("action_order", TriggerViews::order)
                .column(
                        "action_condition",
                        (use, scan) -> scan.services().authorizer().owns(ObjectAddress.of(use.owner.relation()))
                                ? use.owner.condition(scan.definitions(), false)
                                : null)
                .column(
                        "action_statement",
                        (use, scan) -> use.owner.action(scan.catalog(), scan.names()::print, scan.definitions()))
                .text("action_orientation", use -> use.trigger().level())
                .text("action_timing", use -> use.trigger().timing().sql())
                .column("action_reference_old_table", use -> use.trigger().oldTable())
                .column("action_reference_new_table", use -> use.trigger().newTable())
                .key(Key.NAME, "event_object_table", "trigger_name");
    }

    /** Returns a trigger's position among those that fire at the same point. */
    private static int order(Use<Event> use) {
        return use.owner.relation().triggers().stream()
                        .filter(other -> other.timing() == use.trigger().timing()
                                && other.forEachRow() == use.trigger().forEachRow()
                                && other.events().contains(use.item))
                        .toList()
                        .indexOf(use.trigger())
                + 1;
    }

    private static ViewBuilder<?> updateColumns() {
        return view(
                        "triggered_update_columns",
                        scan -> visible(scan)
                                .flatMap(owner -> owner.columnNames().map(column -> new Use<>(owner, column))))
                .name("trigger", Use::name)
                .catalogName("event_object_catalog", use -> true)
                .text("event_object_schema", use -> use.name().schema())
                .column("event_object_table", use -> use.owner.relation().name().name())
                .column("event_object_column", Use::item)
                .key(Key.NAME, "event_object_table", "trigger_name");
    }
}
