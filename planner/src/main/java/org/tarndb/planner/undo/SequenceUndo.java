package org.tarndb.planner.undo;

import static org.tarndb.parser.Identifiers.quote;
import static org.tarndb.parser.print.SqlPrinter.quoteLiteral;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.tarndb.planner.command.ddl.DdlGenerator;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.SequenceOptions;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.version.SequencePosition;

/** The statements that restore sequences, and keep them from issuing a value again. */
final class SequenceUndo {
    private final UndoneMigration migration;
    private final Catalog before;
    private final Catalog after;
    private final Script script;
    private final Drops drops;

    /** The statements that make writers wait. */
    private final List<String> lastStatements = new ArrayList<>();

    SequenceUndo(UndoneMigration migration, Script script, Drops drops) {
        this.migration = migration;
        this.before = migration.before();
        this.after = migration.after();
        this.script = script;
        this.drops = drops;
    }

    void addLastStatements() {
        lastStatements.forEach(
                sql -> script.add("Moves the sequence past the values in use. Writers wait until the commit.", sql));
    }

    /** Drops a sequence last, after the earlier one with its name has moved past the values that it has issued. */
    void dropReplacement(SequenceDef sequence, SequenceDef old) {
        String name = "tarn_undo_" + sequence.id();
        String restored = DdlGenerator.name(old);
        script.alter(sequence, "RENAME TO " + quote(name));
        lastStatements.add("SELECT setval(" + quoteLiteral(restored) + ", n.last_value) FROM "
                + DdlGenerator.sibling(sequence, name) + " n, " + restored + " o WHERE n.is_called AND n.last_value "
                + (old.options().increment() > 0 ? ">=" : "<=") + " o.last_value;\nDROP SEQUENCE "
                + DdlGenerator.sibling(sequence, name));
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
            ObjectAddress column = old.owner();
            if (column != null && after.contains(column) && drawsFromAnother(column, old)) {
                movePastColumn(old, column);
            }
            return;
        }
        if (old.isIdentityIn(before)) {
            setPosition(old);
        }
        ObjectAddress owner = old.owner();
        if (owner != null
                && position != null
                && after.contains(owner)
                && (position.called()
                        || drops.hasNewSequence(
                                after.requireTable(owner.id()), Objects.requireNonNull(after.nameOf(owner))))) {
            movePastColumn(old, owner);
        }
    }

    private void movePastColumn(SequenceDef sequence, ObjectAddress column) {
        TableDef table = before.requireTable(column.id());
        if (!table.columns()
                .get(table.ordinalOfNumber(column.part()))
                .type()
                .kind()
                .isNumeric()) {
            return; // Its values are not those of the sequence.
        }
        String name = DdlGenerator.name(sequence);
        boolean ascends = sequence.options().increment() > 0;
        String last = (ascends ? "max(" : "min(") + quote(Objects.requireNonNull(before.nameOf(column))) + ")";
        lastStatements.add("SELECT setval(" + quoteLiteral(name) + ", " + last + ") FROM "
                + DdlGenerator.name(table) + " HAVING " + last + (ascends ? " >= " : " <= ")
                + "(SELECT last_value FROM " + name + ")");
    }

    /** Returns whether the migration has made another sequence fill the column that owns a sequence. */
    private boolean drawsFromAnother(ObjectAddress column, SequenceDef owned) {
        TableDef table = after.requireTable(column.id());
        return drops.hasNewSequence(table, Objects.requireNonNull(after.nameOf(column)))
                || (drops.contains(column.as(ObjectKind.DEFAULT))
                        && after.dependenciesOf(table).stream()
                                .anyMatch(edge -> edge.dependent().equals(column.as(ObjectKind.DEFAULT))
                                        && edge.referenced().kind() == ObjectKind.SEQUENCE
                                        && edge.referenced().id() != owned.id()));
    }
}
