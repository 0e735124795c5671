package org.tarndb.txn.recovery;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.commit.ConfirmedState;
import org.tarndb.txn.commit.LogPosition;
import org.tarndb.txn.status.TransactionOutcomes;

/**
 * The metadata stored in a checkpoint beside the trees and the catalog; see docs/internals/file-format.md.
 *
 * @param rowsCsns the CSN of the last row change, by table ID
 * @param zoneRules the time zone rules of the index entries, as {@link ZonedIndexes#rulesOf} returns them
 */
record CheckpointProperties(
        TransactionOutcomes outcomes,
        Map<Long, Long> rowsCsns,
        Map<Long, SequencePosition> sequencePositions,
        @Nullable LogPosition logPosition,
        String zoneRules) {
    private static final int VERSION = 4;
    private static final int VERSION_WITH_ZONE_RULES = 5;

    static CheckpointProperties none() {
        return new CheckpointProperties(new TransactionOutcomes(), Map.of(), Map.of(), null, "");
    }

    static byte[] encode(ConfirmedState state) {
        DatabaseVersion version = state.version();
        ByteWriter writer = new ByteWriter();
        String zoneRules = ZonedIndexes.rulesOf(version.catalog());
        writer.putByte(zoneRules.isEmpty() ? VERSION : VERSION_WITH_ZONE_RULES);
        state.outcomes().write(writer);
        writer.putVarint(version.catalog().storedTables().size());
        for (TableDef table : version.catalog().storedTables()) {
            writer.putVarint(table.id()).putVarint(version.rowsCsn(table.id()));
        }
        Map<Long, SequencePosition> sequencePositions = version.sequencePositions();
        writer.putVarint(sequencePositions.size());
        sequencePositions.forEach((counterId, position) -> position.write(writer.putVarint(counterId)));
        LogPosition logPosition = state.position();
        writer.putBoolean(logPosition != null);
        if (logPosition != null) {
            logPosition.write(writer);
        }
        if (!zoneRules.isEmpty()) {
            writer.putString(zoneRules);
        }
        return writer.toBytes();
    }

    /**
     * Decodes the properties.
     *
     * @param source their location, for error messages
     * @throws org.tarndb.storage.error.TarnException FILE_CORRUPTED or FILE_FORMAT_UNKNOWN
     */
    static CheckpointProperties decode(byte[] properties, String source) {
        ByteReader reader = new ByteReader(properties, source);
        boolean hasZoneRules = properties.length > 0 && properties[0] == VERSION_WITH_ZONE_RULES;
        reader.requireVersion(hasZoneRules ? VERSION_WITH_ZONE_RULES : VERSION);
        TransactionOutcomes outcomes = TransactionOutcomes.read(reader);
        Map<Long, Long> rowsCsns = new TreeMap<>();
        for (int i = reader.getCount(); i > 0; i--) {
            rowsCsns.put(reader.getVarint(), reader.getVarint());
        }
        Map<Long, SequencePosition> positions = new TreeMap<>();
        for (int i = reader.getCount(); i > 0; i--) {
            positions.put(reader.getVarint(), SequencePosition.read(reader));
        }
        LogPosition logPosition = reader.getBoolean() ? LogPosition.read(reader) : null;
        String zoneRules = hasZoneRules ? reader.getString() : "";
        reader.requireEnd();
        return new CheckpointProperties(outcomes, rowsCsns, positions, logPosition, zoneRules);
    }
}
