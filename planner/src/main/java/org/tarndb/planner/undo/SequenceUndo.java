package org.tarndb.planner.undo;

import static org.tarndb.parser.Identifiers.quote;
import static org.tarndb.parser.print.SqlPrinter.quoteLiteral;

import java.util.ArrayList;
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
import org.tarndb.storage.catalog.Dependency;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.SequenceOptions;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.version.SequencePosition;

/** The statements that restore sequences, and keep them from issuing a value again. */
final class SequenceUndo {
    /** Matches a default that is a call of nextval, apart from parentheses and casts. */
    private static final Pattern NEXT_VALUE =
            Pattern.compile("\\(*(pg_catalog\\.)?nextval\\(+'([^']|'')*'(::[\\w.]+|\\))+", Pattern.CASE_INSENSITIVE);

    private final UndoneMigration migration;
    private final Catalog before;
    private final Catalog after;
    private final Script script;

    /** The statements that make writers wait. */
    private final List<String> lastStatements = new ArrayList<>();

    private final List<String> lastDrops = new ArrayList<>();

    SequenceUndo(UndoneMigration migration, Script script) {
        this.migration = migration;
        this.before = migration.before();
        this.after = migration.after();
        this.script = script;
    }

    void addLastStatements() {
        lastStatements.forEach(
                sql -> script.add("Moves the sequence past the values in use. Writers wait until the commit.", sql));
        lastDrops.forEach(script::add);
    }

    /**
     * Returns false unless a sequence has replaced earlier ones. It is then dropped last, after these have moved past
     * the values that it has issued.
     */
    boolean dropIfReplacement(SequenceDef sequence) {
        Set<SequenceDef> replaced = new LinkedHashSet<>();
        if (before.object(sequence.name()) instanceof SequenceDef namesake) {
            replaced.add(namesake);
        }
        columnsOf(sequence, after).forEach(column -> replaced.addAll(sequencesOnlyIn(before, after, column)));
        if (replaced.isEmpty() || !before.hasSchema(sequence.name().schema())) { // A new schema is dropped earlier.
            return false;
        }
        String name = "tarn_undo_" + sequence.id();
        if (sequence.owner() != null) {
            script.alter(sequence, "OWNED BY NONE");
        }
        script.alter(sequence, "RENAME TO " + quote(name));
        String renamed = DdlGenerator.sibling(sequence, name);
        for (SequenceDef old : replaced) {
            lastStatements.add(movePast(old, renamed));
        }
        lastDrops.add("DROP SEQUENCE " + renamed);
        return true;
    }

    /** Returns the column that owns a sequence, and those whose defaults use it. */
    private static List<ObjectAddress> columnsOf(SequenceDef sequence, Catalog catalog) {
        return Stream.concat(
                        Stream.ofNullable(sequence.owner()),
                        catalog.dependentsOf(ObjectAddress.of(sequence)).stream()
                                .map(Dependency::dependent)
                                .filter(user -> user.kind() == ObjectKind.DEFAULT)
                                .map(user -> user.as(ObjectKind.COLUMN)))
                .distinct()
                .toList();
    }

    private static List<SequenceDef> sequencesOnlyIn(Catalog catalog, Catalog other, ObjectAddress column) {
        List<Long> shared = Lists.map(sequencesOf(column, other), SequenceDef::id);
        return Lists.filter(sequencesOf(column, catalog), sequence -> !shared.contains(sequence.id()));
    }

    /** Returns the sequences that fill a column, through its default or its identity. */
    private static List<SequenceDef> sequencesOf(ObjectAddress column, Catalog catalog) {
        if (!catalog.contains(column) || !(catalog.object(column.id()) instanceof TableDef table)) {
            return List.of();
        }
        return Stream.concat(
                        Stream.ofNullable(catalog.sequenceOf(table, Objects.requireNonNull(catalog.nameOf(column))))
                                .filter(owned -> owned.isIdentityIn(catalog)),
                        catalog.dependenciesOf(table).stream()
                                .filter(edge -> edge.dependent().equals(column.as(ObjectKind.DEFAULT)))
                                .map(edge -> catalog.object(edge.referenced().id()))
                                .filter(SequenceDef.class::isInstance)
                                .map(SequenceDef.class::cast))
                .toList();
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
        if (after.object(old.id()) instanceof SequenceDef migrated && isKept) {
            if (!options.equals(migrated.options())) {
                script.alter(
                        old,
                        "AS " + options.type() + " INCREMENT BY " + options.increment() + " MINVALUE " + options.min()
                                + " MAXVALUE " + options.max() + " START WITH " + options.start() + " CACHE "
                                + options.cache() + (options.cycle() ? " CYCLE" : " NO CYCLE"));
            }
            if (position != null
                    && position.called()
                    && (ascends
                            ? migrated.initialValue() <= position.value()
                            : migrated.initialValue() >= position.value())
                    && migrated.counterId() != old.counterId()) {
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
        for (ObjectAddress column : columnsOf(old, before)) {
            boolean drawsFromAnother = !sequencesOnlyIn(after, before, column).isEmpty();
            boolean isUnfilled = !isKept && column.equals(old.owner()) && position != null && position.called();
            if (drawsFromAnother || (isUnfilled && after.contains(column))) {
                movePastColumn(old, column);
            }
        }
    }

    private void movePastColumn(SequenceDef sequence, ObjectAddress address) {
        TableDef table = before.requireTable(address.id());
        ColumnDef column = table.columns().get(table.ordinalOfNumber(address.part()));
        String sql = column.isIdentity() ? null : column.effectiveDefault();
        if (!column.type().kind().isNumeric()
                || (sql != null && !NEXT_VALUE.matcher(sql).matches())) {
            return; // Its values are not those of the sequence.
        }
        String name = DdlGenerator.name(sequence);
        boolean ascends = sequence.options().increment() > 0;
        String last = (ascends ? "max(" : "min(") + quote(column.name()) + ")::bigint";
        lastStatements.add("SELECT setval(" + quoteLiteral(name) + ", " + last + ") FROM " + DdlGenerator.name(table)
                + " WHERE " + quote(column.name()) + inRange(sequence) + " HAVING " + last + (ascends ? " >= " : " <= ")
                + "(SELECT last_value FROM " + name + ")");
    }
}
