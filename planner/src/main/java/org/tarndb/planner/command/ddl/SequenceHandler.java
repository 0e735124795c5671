package org.tarndb.planner.command.ddl;

import static org.tarndb.parser.print.SqlPrinter.quoteLiteral;

import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.version.SequencePosition;

/** The handler of sequences. */
final class SequenceHandler extends ObjectHandler<SequenceDef> {
    SequenceHandler() {
        super(ObjectKind.SEQUENCE, SequenceDef.class);
    }

    @Override
    void dump(SequenceDef sequence, DdlScript script) {
        String name = DdlGenerator.name(sequence);
        if (!sequence.isIdentityIn(script.catalog)) {
            script.create(
                    sequence,
                    (sequence.unlogged() ? "CREATE UNLOGGED SEQUENCE " : "CREATE SEQUENCE ") + name + " AS "
                            + sequence.options().type() + DdlGenerator.sequenceOptions(sequence.options()));
            if (sequence.owner() != null) {
                script.add(
                        DdlScript.Section.OWNED_BY,
                        "ALTER SEQUENCE " + name + " OWNED BY " + script.ddl.address(sequence.owner()));
            }
        }
        if (script.sequences != null) {
            // The position is read after the read snapshot was taken, so it covers every value in the rows.
            SequencePosition position = script.sequences.position(sequence);
            script.add(
                    DdlScript.Section.POSITIONS,
                    "SELECT pg_catalog.setval(" + quoteLiteral(name) + ", " + position.value() + ", "
                            + position.called() + ")");
        }
    }
}
