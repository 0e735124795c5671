package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.CompositeDef;
import org.tarndb.storage.type.SqlType;

/** An object that has an ID and belongs to a schema, such as a table or a type. Implementations are immutable. */
public sealed interface SchemaObject
        permits TableDef,
                ViewDef,
                SequenceDef,
                TypeDef,
                RoutineDef,
                DomainDef,
                CompositeTypeDef,
                CollationDef,
                StatisticsDef,
                OperatorDef,
                RangeTypeDef,
                ExtensionDef {
    /** Returns the object ID, which survives renames and is never reused. */
    long id();

    ObjectName name();

    ObjectKind kind();

    /** Returns a copy with another name or schema. */
    SchemaObject withName(ObjectName newName);

    /** Returns the part of a table that determines this object's schema and owner, or null if it is independent. */
    default @Nullable ObjectAddress owner() {
        return null;
    }

    /** Returns a copy without a part that has been dropped. A table's parts are instead removed by table changes. */
    default SchemaObject withoutPart(long part) {
        throw new UnsupportedOperationException(describe() + " has no part " + part);
    }

    default Namespace namespace() {
        return Namespace.RELATION;
    }

    /** Declares the parts and dependencies other than the schema and the columns. {@code others} is for lookups. */
    void outline(Outline outline, ObjectGraph others);

    /** Returns the highest object ID that the definition has consumed. */
    default long highestId() {
        return triggers().stream().map(TriggerDef::id).reduce(id(), Math::max);
    }

    /** Returns the object with the types of its columns updated, or the same instance if the function changes none. */
    default SchemaObject withTypes(UnaryOperator<ColumnDef> replacement) {
        return this;
    }

    /** Returns an equal object, or one whose expressions have the current names. Leaves the {@link #query} as it is. */
    default SchemaObject resolve(NameSource names) {
        return this;
    }

    /** Returns the columns of a table, view or composite type, or an empty list for other objects. */
    default List<ColumnDef> columns() {
        return List.of();
    }

    /** Returns the triggers of a table or view in name order, in which they fire. */
    default List<TriggerDef> triggers() {
        return List.of();
    }

    default @Nullable TriggerDef trigger(long triggerId) {
        return triggers().stream()
                .filter(trigger -> trigger.id() == triggerId)
                .findFirst()
                .orElse(null);
    }

    /** Returns whether the relation has a row-level trigger for an event, even a disabled one. */
    default boolean hasRowTrigger(TriggerDef.Timing timing, TriggerDef.Event event) {
        return triggers().stream()
                .anyMatch(trigger -> trigger.forEachRow()
                        && trigger.timing() == timing
                        && trigger.events().contains(event));
    }

    /** Returns the query of a view or materialized view, or null. Its text is outdated; see {@link Catalog#queryOf}. */
    default @Nullable StoredSql query() {
        return null;
    }

    /** Returns the columns as the system views report them. */
    default List<ColumnDef> declaredColumns() {
        return columns();
    }

    /** Returns the zero-based position of a column, or -1 if it does not exist. */
    default int ordinalOf(String columnName) {
        List<ColumnDef> columns = columns();
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).name().equals(columnName)) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the kind and name for messages, such as {@code view "v"}. */
    default String describe() {
        return kind().label() + " \"" + name() + "\"";
    }

    /** Returns the form that PostgreSQL's messages about columns and constraints use, such as {@code relation "v"}. */
    default String describeRelation() {
        return "relation \"" + name().name() + "\"";
    }

    /** Returns a column's 1-based number in addresses and system views. Dropping other columns does not change it. */
    default int columnNumber(int ordinal) {
        int number = ordinal + 1;
        List<Integer> dropped = droppedColumnNumbers();
        for (int i = 0; i < dropped.size(); i++) {
            number += dropped.get(i) <= number ? 1 : 0;
        }
        return number;
    }

    /** Returns the {@linkplain #columnNumber numbers} of the dropped columns in ascending order. */
    default List<Integer> droppedColumnNumbers() {
        return List.of();
    }

    /** Returns whether the object is a table, a view or a composite type. */
    default boolean hasRowType() {
        return kind().hasRows();
    }

    /** Creates the named type of the rows of an object that {@linkplain #hasRowType has one}. */
    default SqlType rowType() {
        return SqlType.composite(new CompositeDef(
                id(),
                kind().name(),
                name().schema(),
                name().name(),
                columns().stream()
                        .map(column -> new SqlType.Field(column.name(), column.type(), column.domain()))
                        .toList(),
                droppedColumnNumbers()));
    }

    /** Returns the zero-based position of the column with a {@linkplain #columnNumber number}, or -1. */
    default int ordinalOfNumber(long number) {
        for (int i = 0; i < columns().size(); i++) {
            if (columnNumber(i) == number) {
                return i;
            }
        }
        return -1;
    }

    default List<ObjectAddress> columnAddresses(List<Integer> ordinals) {
        List<ObjectAddress> addresses = new ArrayList<>(ordinals.size());
        for (int ordinal : ordinals) {
            addresses.add(ObjectAddress.column(this, ordinal));
        }
        return addresses;
    }
}
