package org.tarndb.storage.catalog;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.SqlType;

/**
 * A view.
 *
 * @param options the validated options as written, in the order in which they were set
 * @param source the relation that receives writes to the view, or null if the query is not automatically updatable
 */
@Stored(2)
public record ViewDef(
        @Stored(1) long id,
        @Stored(2) ObjectName name,
        @Stored(3) List<ColumnDef> columns,
        @Stored(4) StoredSql query,
        @Stored(5) Map<String, String> options,
        @Stored(value = 6, nullable = true) @Nullable Source source,
        @Stored(7) List<TriggerDef> triggers)
        implements SchemaObject {

    public static final String CHECK_OPTION = "check_option";
    public static final String SECURITY_BARRIER = "security_barrier";
    public static final String SECURITY_INVOKER = "security_invoker";

    /** The option that names the extension to which a view belongs. Users cannot set it. */
    public static final String EXTENSION = "extension";

    /**
     * The only table or view in the FROM clause.
     *
     * @param columnNumbers for each column of the view, the number of the column that it shows, or {@link #COMPUTED}
     */
    public record Source(
            @Stored(1) long relationId, @Stored(2) List<Integer> columnNumbers) {
        public static final int COMPUTED = 0;
    }

    /** The conditions that a row written through a view must satisfy. */
    public enum CheckOption {
        NONE,
        /** Checks the view's condition, and any conditions that the check options of underlying views require. */
        LOCAL,
        /** Checks the conditions of the view and of all underlying views. */
        CASCADED
    }

    public ViewDef {
        columns = List.copyOf(columns);
        triggers = List.copyOf(triggers);
        options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
    }

    /** Creates a read-only view without options. */
    public ViewDef(long id, ObjectName name, List<ColumnDef> columns, StoredSql query) {
        this(id, name, columns, query, Map.of(), null, List.of());
    }

    @Override
    public ObjectKind kind() {
        return ObjectKind.VIEW;
    }

    @Override
    public void outline(Outline outline, ObjectGraph others) {
        outline.depend(
                ObjectAddress.of(this),
                extension() == null ? Dependency.Type.NORMAL : Dependency.Type.INTERNAL,
                query.uses());
    }

    /** Returns the name of the extension that creates and drops the view, or null. */
    public @Nullable String extension() {
        return options.get(EXTENSION);
    }

    @Override
    public ViewDef withTypes(UnaryOperator<ColumnDef> replacement) {
        List<ColumnDef> changed = ColumnDef.withTypes(columns, replacement);
        return changed == null ? this : withColumns(changed);
    }

    @Override
    public ViewDef resolve(NameSource names) {
        return withColumns(columns.stream().map(column -> column.resolve(names)).toList())
                .withTriggers(
                        triggers.stream().map(trigger -> trigger.resolve(names)).toList());
    }

    public CheckOption checkOption() {
        String value = options.get(CHECK_OPTION);
        return value == null ? CheckOption.NONE : CheckOption.valueOf(value.toUpperCase(Locale.ROOT));
    }

    /** Returns whether the user's conditions may see only the rows that the view returns. */
    public boolean isSecurityBarrier() {
        return isEnabled(SECURITY_BARRIER);
    }

    /** Returns whether the query runs with the privileges of the current user instead of the view's owner. */
    public boolean isSecurityInvoker() {
        return isEnabled(SECURITY_INVOKER);
    }

    private boolean isEnabled(String option) {
        String value = options.get(option);
        return value != null && (Boolean) SqlType.BOOLEAN.parse(value, ZoneOffset.UTC);
    }

    /** Returns whether the view lacks a source, or computes all of its columns. */
    public boolean showsNoColumn() {
        return source == null || source.columnNumbers.stream().allMatch(number -> number == Source.COMPUTED);
    }

    /** Returns whether a relation is a table, or a view through which the rows of a table can be deleted. */
    public static boolean isDeletable(@Nullable SchemaObject relation, Catalog catalog) {
        return relation instanceof ViewDef view
                ? view.source != null && isDeletable(catalog.object(view.source.relationId), catalog)
                : relation != null && relation.kind() == ObjectKind.TABLE;
    }

    /** Returns whether an INSTEAD OF trigger of a view, or of a view that it passes changes to, handles an event. */
    public static boolean hasInsteadOf(@Nullable SchemaObject relation, TriggerDef.Event event, Catalog catalog) {
        return relation instanceof ViewDef view
                && (view.hasInsteadOf(event)
                        || (view.source != null
                                && (event == TriggerDef.Event.DELETE || !view.showsNoColumn())
                                && hasInsteadOf(catalog.object(view.source.relationId), event, catalog)));
    }

    public boolean hasInsteadOf(TriggerDef.Event event) {
        return hasRowTrigger(TriggerDef.Timing.INSTEAD_OF, event);
    }

    /** Returns a table that stands for the view in a plan that passes its rows to INSTEAD OF triggers. */
    public TableDef asTable() {
        return TableDef.builder(id, name)
                .columns(columns)
                .triggers(triggers, List.of())
                .build();
    }

    /** Returns whether a relation accepts INSERT and UPDATE. */
    public static boolean isUpdatable(@Nullable SchemaObject relation, Catalog catalog) {
        return relation != null
                && IntStream.range(0, relation.columns().size())
                        .anyMatch(ordinal -> tableColumn(relation, ordinal, catalog) != null);
    }

    /** Returns the column of a table that receives the values assigned to a column, or null if it is read-only. */
    public static @Nullable ObjectAddress tableColumn(@Nullable SchemaObject relation, int ordinal, Catalog catalog) {
        if (relation == null || ordinal < 0) {
            return null;
        }
        if (relation instanceof ViewDef view && view.source != null) {
            SchemaObject base = Objects.requireNonNull(catalog.object(view.source.relationId));
            return tableColumn(base, base.ordinalOfNumber(view.source.columnNumbers.get(ordinal)), catalog);
        }
        return relation.kind() == ObjectKind.TABLE ? ObjectAddress.column(relation, ordinal) : null;
    }

    @Override
    public ViewDef withName(ObjectName newName) {
        return new ViewDef(id, newName, columns, query, options, source, triggers);
    }

    public ViewDef withColumns(List<ColumnDef> newColumns) {
        return new ViewDef(id, name, newColumns, query, options, source, triggers);
    }

    public ViewDef withColumn(int ordinal, ColumnDef column) {
        List<ColumnDef> changed = new ArrayList<>(columns);
        changed.set(ordinal, column);
        return withColumns(changed);
    }

    /** Returns a copy without the default of a column. */
    @Override
    public ViewDef withoutPart(long part) {
        int ordinal = ordinalOfNumber(part);
        return withColumn(ordinal, columns.get(ordinal).withDefault(null));
    }

    public ViewDef withTriggers(List<TriggerDef> changed) {
        return new ViewDef(id, name, columns, query, options, source, changed);
    }

    public ViewDef withOptions(Map<String, String> newOptions) {
        return new ViewDef(id, name, columns, query, newOptions, source, triggers);
    }
}
