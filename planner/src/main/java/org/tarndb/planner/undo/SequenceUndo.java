package org.tarndb.planner.undo;

import static org.tarndb.parser.Identifiers.quote;
import static org.tarndb.parser.print.SqlPrinter.quoteLiteral;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.command.ddl.DdlGenerator;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.SequenceOptions;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.version.SequencePosition;

/** The statements that restore sequences, and keep them from issuing a value again. */
final class SequenceUndo {
    /** Matches a default that is a call of nextval, apart from parentheses and casts. */
    private static final Pattern NEXT_VALUE =
            Pattern.compile("\\(*(pg_catalog\\.)?nextval\\(+'([^']|'')*'(::[\\w.]+|\\))+", Pattern.CASE_INSENSITIVE);

    /** A column that the migration has passed from one sequence to another. */
    private record Takeover(ObjectAddress column, SequenceDef from, SequenceDef to) {}

    private final List<Takeover> takeovers = new ArrayList<>();
    private final UndoneMigration migration;
    private final Catalog before;
    private final Catalog after;
    private final Script script;

    /** The statements that make writers wait. */
    private final List<String> lastStatements = new ArrayList<>();

    private final List<String> lastDrops = new ArrayList<>();
    private final List<String> schemaMoves = new ArrayList<>();
    private final Set<Long> setAsideIds = new HashSet<>();

    SequenceUndo(UndoneMigration migration, Script script) {
        this.migration = migration;
        this.before = migration.before();
        this.after = migration.after();
        this.script = script;
        for (TableDef old : before.tables()) {
            for (int i = 0;
                    after.object(old.id()) instanceof TableDef table
                            && i < old.columns().size();
                    i++) {
                int ordinal = table.ordinalOfSameColumn(old, i);
                List<Long> earlier = sequencesOf(old, i, before);
                List<Long> later = ordinal < 0 ? earlier : sequencesOf(table, ordinal, after);
                for (long id : Lists.filter(later, other -> !earlier.contains(other))) {
                    for (long oldId : Lists.filter(earlier, other -> !later.contains(other))) {
                        takeovers.add(new Takeover(
                                ObjectAddress.column(old, i), sequence(oldId, before), sequence(id, after)));
                    }
                }
            }
        }
    }

    void addLastStatements() {
        lastStatements.forEach(
                sql -> script.add("Moves the sequence past the values in use. Writers wait until the commit.", sql));
        lastDrops.forEach(script::add);
    }

    /**
     * Detaches and renames each new sequence that has replaced earlier ones, so that no other statement drops it. It is
     * dropped last, after those have moved past the values that it has issued.
     */
    void setReplacementsAside(Drops drops) {
        for (SequenceDef sequence : after.objects(SequenceDef.class)) {
            if (before.object(sequence.id()) != null || sequence.isIdentityIn(after)) {
                continue;
            }
            ObjectAddress owner = sequence.owner();
            Set<SequenceDef> replaced = new LinkedHashSet<>();
            // A serial column that has replaced another is dropped with all its values.
            if (before.object(sequence.name()) instanceof SequenceDef namesake
                    && (owner == null || namesake.owner() == null || !drops.contains(owner))) {
                replaced.add(namesake);
            }
            takeovers.stream()
                    .filter(takeover -> takeover.to.id() == sequence.id())
                    .forEach(takeover -> replaced.add(takeover.from));
            if (!replaced.isEmpty()) {
                setAside(sequence, List.copyOf(replaced));
            }
        }
    }

    private void setAside(SequenceDef sequence, List<SequenceDef> replaced) {
        setAsideIds.add(sequence.id());
        String name = "tarn_undo_" + sequence.id();
        if (sequence.owner() != null) {
            script.alter(sequence, "OWNED BY NONE");
        }
        script.alter(sequence, "RENAME TO " + quote(name));
        boolean losesSchema = !before.hasSchema(sequence.name().schema());
        if (losesSchema) {
            schemaMoves.add("ALTER SEQUENCE " + DdlGenerator.sibling(sequence, name) + " SET SCHEMA "
                    + quote(replaced.get(0).name().schema()));
        }
        String renamed = DdlGenerator.sibling(losesSchema ? replaced.get(0) : sequence, name);
        replaced.forEach(old -> lastStatements.add(movePast(old, renamed)));
        lastDrops.add("DROP SEQUENCE " + renamed);
    }

    boolean isSetAside(long id) {
        return setAsideIds.contains(id);
    }

    /** Moves the sequences that were set aside out of the schemas that the undo drops. */
    void leaveNewSchemas() {
        schemaMoves.forEach(script::add);
    }

    /** Returns the sequences that may repeat values, because an identity has replaced a default computed from them. */
    List<SequenceDef> withUnknownPosition() {
        return takeovers.stream()
                .filter(takeover -> takeover.to.isIdentityIn(after) && !hasPlainValues(takeover.column))
                .map(Takeover::from)
                .distinct()
                .toList();
    }

    /** Returns the IDs of the sequences that fill a column, through its identity, its default or that of its domain. */
    private static List<Long> sequencesOf(TableDef table, int ordinal, Catalog catalog) {
        ColumnDef column = table.columns().get(ordinal);
        DomainDef domain = column.scalarDomain();
        StoredSql sql =
                column.expression() == null && domain != null ? domain.value().expression() : column.expression();
        if (column.isIdentity()) {
            return Stream.ofNullable(catalog.sequenceOf(table, column.name()))
                    .map(SequenceDef::id)
                    .toList();
        }
        return sql == null
                ? List.of()
                : sql.uses().stream()
                        .map(ObjectAddress::id)
                        .filter(id -> catalog.object(id) instanceof SequenceDef)
                        .toList();
    }

    private static SequenceDef sequence(long id, Catalog catalog) {
        return (SequenceDef) Objects.requireNonNull(catalog.object(id));
    }

    private static String movePast(SequenceDef old, String replacement) {
        String restored = DdlGenerator.name(old);
        return "SELECT setval(" + quoteLiteral(restored) + ", n.last_value) FROM " + replacement + " n, " + restored
                + " o WHERE n.is_called AND n.last_value " + (old.options().increment() > 0 ? ">=" : "<=")
                + " o.last_value AND n.last_value" + inRange(old);
    }

    private static String inRange(SequenceDef sequence) {
        return " BETWEEN " + sequence.options().min() + " AND "
                + sequence.options().max();
    }

    void setPosition(SequenceDef sequence) {
        SequencePosition position = migration.position(sequence);
        if (position != null) {
            script.add("SELECT setval(" + quoteLiteral(DdlGenerator.name(sequence)) + ", " + position.value() + ", "
                    + position.called() + ")");
        }
    }

    /** Restores the options of a sequence. Its position only moves forward, because writers may have used it. */
    void restore(SequenceDef old, boolean isKept) {
        SequenceOptions options = old.options();
        SequencePosition position = migration.position(old);
        String name = DdlGenerator.name(old);
        boolean ascends = options.increment() > 0;
        boolean isOutside = false;
        if (after.object(old.id()) instanceof SequenceDef migrated && isKept) {
            boolean isRestarted = position != null && migrated.counterId() != old.counterId();
            isOutside =
                    isRestarted && (migrated.initialValue() < options.min() || migrated.initialValue() > options.max());
            if (!options.equals(migrated.options())) {
                script.alter(
                        old,
                        "AS " + options.type() + " INCREMENT BY " + options.increment() + " MINVALUE " + options.min()
                                + " MAXVALUE " + options.max() + " START WITH " + options.start() + " CACHE "
                                + options.cache() + (options.cycle() ? " CYCLE" : " NO CYCLE")
                                + (isOutside ? " RESTART" : ""));
            }
            if (isOutside) {
                setPosition(old);
            } else if (position != null
                    && position.called()
                    && (ascends
                            ? migrated.initialValue() <= position.value()
                            : migrated.initialValue() >= position.value())
                    && isRestarted) {
                lastStatements.add("SELECT setval(" + quoteLiteral(name) + ", " + position.value() + ") FROM " + name
                        + " WHERE last_value " + (ascends ? "<= " : ">= ") + position.value());
            }
        } else if (old.isIdentityIn(before)) {
            setPosition(old);
        }
        if (after.object(old.name()) instanceof SequenceDef namesake
                && namesake.id() != old.id()
                && before.object(namesake.id()) instanceof SequenceDef earlier) {
            SequencePosition start = migration.position(earlier);
            lastStatements.add(movePast(old, DdlGenerator.name(earlier))
                    + (start != null && start.called() ? " AND n.last_value <> " + start.value() : ""));
        }
        Set<ObjectAddress> columns = new LinkedHashSet<>();
        takeovers.stream()
                .filter(takeover -> takeover.from.id() == old.id())
                .forEach(takeover -> columns.add(takeover.column));
        ObjectAddress owner = old.owner();
        if (owner != null
                && after.contains(owner)
                && position != null
                && (isOutside || (!isKept && position.called()))) {
            columns.add(owner);
        }
        columns.forEach(column -> movePastColumn(old, column));
    }

    /** Returns whether an earlier column holds the numbers of its sequence, and not values computed from them. */
    private boolean hasPlainValues(ObjectAddress address) {
        TableDef table = before.requireTable(address.id());
        ColumnDef column = table.columns().get(table.ordinalOfNumber(address.part()));
        String sql = column.isIdentity() ? null : column.effectiveDefault();
        return column.type().kind().isNumeric()
                && (sql == null || NEXT_VALUE.matcher(sql).matches());
    }

    /** Moves a sequence past a column's values or, if they are computed, past the earlier sequences that filled it. */
    private void movePastColumn(SequenceDef sequence, ObjectAddress address) {
        if (!hasPlainValues(address)) {
            for (Takeover takeover : takeovers) {
                if (takeover.column.equals(address)
                        && before.object(takeover.to.id()) instanceof SequenceDef existing) {
                    lastStatements.add(movePast(sequence, DdlGenerator.name(existing)));
                }
            }
            return;
        }
        TableDef table = before.requireTable(address.id());
        ColumnDef column = table.columns().get(table.ordinalOfNumber(address.part()));
        String name = DdlGenerator.name(sequence);
        boolean ascends = sequence.options().increment() > 0;
        String last = (ascends ? "max(" : "min(") + quote(column.name()) + ")::bigint";
        lastStatements.add("SELECT setval(" + quoteLiteral(name) + ", " + last + ") FROM " + DdlGenerator.name(table)
                + " WHERE " + quote(column.name()) + inRange(sequence) + " HAVING " + last + (ascends ? " >= " : " <= ")
                + "(SELECT last_value FROM " + name + ")");
    }
}
