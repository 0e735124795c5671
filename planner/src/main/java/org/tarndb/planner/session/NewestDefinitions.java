package org.tarndb.planner.session;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.Dependency;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.TransactionSnapshot;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.TableView;

/**
 * The views for planning above READ COMMITTED. As in PostgreSQL, a statement uses the newest routines, domain constraints
 * and added enum labels, although it reads old data. Its plan can run on the original view, whose tables have the same
 * columns. Not thread-safe.
 */
final class NewestDefinitions {
    record View(ReadView data, Catalog catalog) implements ReadView {
        @Override
        public long csn() {
            return data.csn();
        }

        @Override
        public @Nullable TransactionSnapshot transactions() {
            return data.transactions();
        }

        @Override
        public boolean tracksReads() {
            return data.tracksReads();
        }

        @Override
        public TableView table(TableDef table) {
            return data.table(table);
        }

        @Override
        public TableView statistics(TableDef table) {
            return data.statistics(table);
        }
    }

    /** The most recent result, which is kept because plans compare catalogs by identity. */
    private record Merged(Catalog snapshot, Catalog newest, Catalog result) {}

    private @Nullable Merged last;

    /** The catalog of the latest read snapshot in which a newer quoted body has run, or null. */
    private @Nullable Catalog outdated;

    static TarnException conflict(String detail) {
        return new TarnException(
                        ErrorCode.SCHEMA_CHANGED, "could not serialize access due to a concurrent schema change")
                .withDetail(detail);
    }

    /** Reports the call of a routine. */
    void onCall(RoutineDef routine, Catalog snapshot) {
        if (routine.form() == RoutineDef.Form.STRING
                && !(snapshot.object(routine.id()) instanceof RoutineDef old
                        && old.body().equals(routine.body()))) {
            outdated = snapshot;
        }
    }

    /** Throws SCHEMA_CHANGED if a nested statement may come from a newer quoted body, and uses a table that differs. */
    void requireUsable(PlannedStatement nested, Transaction transaction) {
        DatabaseVersion snapshot = outdated == null ? null : transaction.snapshot();
        if (snapshot == null
                || snapshot.catalog() != outdated
                || !nested.asOfNodes().isEmpty()) {
            return;
        }
        for (SchemaObject used : nested.privileges().relationsIn(nested.catalog())) {
            SchemaObject namesake = transaction.catalog().object(used.name());
            if (namesake != null && !hasSameColumns(used, namesake)) {
                throw conflict("A routine is newer than the read snapshot, in which " + used.describe()
                        + " had another definition.");
            }
        }
    }

    private static boolean hasSameColumns(SchemaObject old, SchemaObject newest) {
        if (old instanceof TableDef before && newest instanceof TableDef after) {
            return before.id() == after.id()
                    && before.columns().size() == after.columns().size()
                    && IntStream.range(0, before.columns().size())
                            .allMatch(i -> after.ordinalOfSameColumn(before, i) == i
                                    && before.columns()
                                            .get(i)
                                            .name()
                                            .equals(after.columns().get(i).name())
                                    && before.columns().get(i).type().kind()
                                            == after.columns().get(i).type().kind());
        }
        return Objects.equals(old.query(), newest.query());
    }

    /** Returns a view whose catalog has the routines, domain constraints and added labels of a newer one. */
    ReadView addTo(ReadView view, Catalog newest) {
        Catalog snapshot = view.catalog();
        if (snapshot == newest || view instanceof View) {
            return view;
        }
        if (last == null || last.snapshot != snapshot || last.newest != newest) {
            last = new Merged(snapshot, newest, merge(snapshot, newest));
        }
        return last.result == snapshot ? view : new View(view, last.result);
    }

    private static Catalog merge(Catalog snapshot, Catalog newest) {
        Catalog result = snapshot;
        for (long id : snapshot.idsNotSharedWith(newest)) {
            if (snapshot.object(id) instanceof RoutineDef old && !old.equals(newest.object(id))) {
                result = result.withoutObject(id);
            } else if (snapshot.object(id) instanceof TableDef old) {
                // An index that has been rebuilt or dropped may hold the results of an older routine.
                for (IndexEntries index : old.filledIndexes()) {
                    if (!index.isTask()
                            && !(newest.object(id) instanceof TableDef table && table.hasIndexFill(index.fillId()))) {
                        result = result.withIndex(index.index().withState(IndexState.BUILDING));
                    }
                }
            }
        }
        for (long id : newest.idsNotSharedWith(snapshot)) {
            if (newest.object(id) instanceof RoutineDef routine
                    && result.object(id) == null
                    && routine.parametersAndResult()
                            .flatMap(parameter -> parameter.value().typeAddresses().stream())
                            .allMatch(snapshot::contains)) {
                requireSameMeaning(routine, snapshot, newest);
                result = result.withSchema(routine.name().schema()).withObject(routine);
            }
        }
        for (long id : newest.idsNotSharedWith(snapshot)) {
            SchemaObject old = snapshot.object(id);
            SchemaObject type = newest.object(id);
            if (old != null && type != null && !old.equals(type) && shouldReplace(old, type)) {
                requireSameMeaning(type, snapshot, newest);
                result = result.withObject(type.withName(old.name()));
            }
        }
        return result;
    }

    /** Throws SCHEMA_CHANGED if a name or label in an object's stored SQL has another meaning in the read snapshot. */
    private static void requireSameMeaning(SchemaObject object, Catalog snapshot, Catalog newest) {
        for (Dependency dependency : newest.dependenciesOf(object)) {
            SchemaObject used = newest.object(dependency.referenced().id());
            SchemaObject namesake = used == null || used instanceof RoutineDef || used.id() == object.id()
                    ? null
                    : snapshot.object(used.name());
            if (used != null && namesake != null && (namesake.id() != used.id() || reusesLabel(namesake, used))) {
                throw conflict("The newest " + object.describe() + " uses " + used.describe()
                        + ", whose name or labels had another meaning in the read snapshot.");
            }
        }
    }

    private static boolean reusesLabel(SchemaObject old, SchemaObject newest) {
        return old instanceof TypeDef before
                && newest instanceof TypeDef after
                && after.definition().reusesLabelOf(before.definition());
    }

    /**
     * Returns whether an enum has gained labels, or a domain has gained or lost constraints. A rename is not applied.
     */
    private static boolean shouldReplace(SchemaObject old, SchemaObject type) {
        if (type instanceof TypeDef labels) {
            return labels.definition().includes(((TypeDef) old).definition());
        }
        return type instanceof DomainDef domain && !checkIds(domain).equals(checkIds((DomainDef) old));
    }

    private static List<Long> checkIds(DomainDef domain) {
        return domain.checks().stream().map(CheckDef::id).toList();
    }
}
