package org.tarndb.txn.job;

import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.view.WriteSet;

/**
 * The shadow tables in which a {@link StatementJob} keeps its progress on one table.
 *
 * <p>In every version that has a {@link Position}, the result is the input with the statement applied to exactly the
 * rows up to that version's cursor. The result of an UPDATE may omit the unchanged rows.
 *
 * @param input the rows that the statement reads, which never change once there is a position
 * @param positions the table whose only row is the position
 */
public record SavedProgress(TableDef input, TableDef result, TableDef positions) {
    // The options that name the owner of a shadow table.
    private static final String JOB = "job";
    private static final String TABLE = "table";

    private static final byte[] KEY = KeyCodec.ROW_ID.encode(1L);

    /**
     * The point up to which the statement has run.
     *
     * @param rows the number of rows that it has read, or a lower bound
     * @param fingerprint identifies the definitions and settings under which it has run
     */
    @SuppressWarnings("ArrayRecordComponent") // equals() is not used.
    public record Position(byte[] cursor, long rows, String fingerprint) {}

    /** Defines the shadow tables, which do not exist yet. */
    public static SavedProgress define(long jobId, TableDef table, LongSupplier ids) {
        SortedMap<String, String> options = new TreeMap<>(table.options());
        options.put(JOB, Long.toString(jobId));
        options.put(TABLE, Long.toString(table.id()));
        TableDef owned = table.toBuilder().options(options).build();
        options.put(TableOption.ENGINE.name(), TableEngine.MEMORY.name()); // Monitoring must not read files.
        return new SavedProgress(
                owned.rowsOnly(ids.getAsLong()),
                owned.rowsOnly(ids.getAsLong()),
                TableDef.builder(ids.getAsLong(), table.name())
                        .columns(List.of(
                                new ColumnDef("cursor", SqlType.BYTEA, false, null),
                                new ColumnDef("rows", SqlType.BIGINT, false, null),
                                new ColumnDef("fingerprint", SqlType.TEXT, false, null)))
                        .options(options)
                        .build());
    }

    /** Returns a job's progress on all of its tables. */
    static List<SavedProgress> of(Catalog catalog, long jobId) {
        return shadowsOf(catalog, jobId)
                .collect(Collectors.groupingBy(table -> table.options().get(TABLE)))
                .values()
                .stream()
                .filter(tables -> tables.size() == 3) // The drops of an ended job are separate commits.
                .map(tables -> new SavedProgress(tables.get(0), tables.get(1), tables.get(2)))
                .toList();
    }

    /** Returns a job's progress on one table, or null. */
    public static @Nullable SavedProgress find(Catalog catalog, long jobId, long tableId) {
        return of(catalog, jobId).stream()
                .filter(saved ->
                        Long.toString(tableId).equals(saved.input.options().get(TABLE)))
                .findAny()
                .orElse(null);
    }

    /** Returns the shadow tables that hold a job's progress. */
    public static Stream<TableDef> shadowsOf(Catalog catalog, long jobId) {
        String owner = Long.toString(jobId);
        return catalog.shadows().stream()
                .filter(shadow -> owner.equals(shadow.options().get(JOB)));
    }

    /** Returns the number of rows that a job need not read again, or 0 if its progress cannot be read. */
    static long rowsDone(DatabaseVersion version, long jobId) {
        try {
            return of(version.catalog(), jobId).stream()
                    .flatMap(saved -> Stream.ofNullable(saved.positionIn(version)))
                    .mapToLong(Position::rows)
                    .sum();
        } catch (TarnException e) {
            return 0; // A job reports its progress while it ends, which may be because of the same failure.
        }
    }

    /** Returns the position, or null if the input is not complete yet. */
    public @Nullable Position positionIn(DatabaseVersion version) {
        byte[] row =
                Objects.requireNonNull(version.table(positions.id())).rows().get(KEY);
        if (row == null) {
            return null;
        }
        Object[] values = List.of(positions.layout().decode(row)).toArray();
        return new Position((byte[]) values[0], (Long) values[1], (String) values[2]);
    }

    /** Returns the change that stores a position. */
    public WriteSet write(Position position) {
        byte[] row = positions.layout().encode(new Object[] {position.cursor, position.rows, position.fingerprint});
        return WriteSet.EMPTY.with(positions.id(), SortedStore.empty().put(KEY, row));
    }
}
