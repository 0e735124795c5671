package org.tarndb.txn.capture;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.StreamedTable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.capture.BulkChange.Effect;
import org.tarndb.txn.capture.CapturedCommit.Section;
import org.tarndb.txn.ddl.CatalogChange;

/**
 * The derivation of the change log. It enforces the invariant of change streams: in every version, the log leads from
 * the position of each slot to the version's published rows, or the slot is marked as lost.
 *
 * <p>The result depends only on a commit's record and on the version before it, so the leader, recovery and followers
 * agree. It reads no row, and its cost does not depend on the size of a table.
 */
public final class ChangeCapture {
    private final DatabaseVersion before;
    private final DatabaseVersion after;
    private final Catalog old;
    private final Catalog catalog;
    private final ChangeLog.Editor log;

    private final CommitEffects commit;

    private ChangeCapture(DatabaseVersion before, DatabaseVersion after, ChangeLog.Editor log, CommitEffects commit) {
        this.commit = commit;
        this.before = before;
        this.after = after;
        this.old = before.catalog();
        this.catalog = after.catalog();
        this.log = log;
    }

    /**
     * Returns the version after a commit with its change log. Requires a pin.
     *
     * @param operations the {@linkplain Operations#header header} of the commit's operations, or null
     * @param entries the {@link Operations#entries}
     */
    public static DatabaseVersion apply(
            DatabaseVersion before,
            DatabaseVersion after,
            List<CatalogChange> ddl,
            byte @Nullable [] operations,
            SortedStore entries,
            long csn,
            long micros,
            StreamRules rules) {
        if (!after.catalog().streams().hasLog()) {
            return ChangeLog.dropIfEnded(before, after);
        }
        if (operations == null && ddl.isEmpty()) {
            return after;
        }
        ChangeLog.Editor log = ChangeLog.of(after).edit(after, csn, micros, rules);
        if (before.catalog().streams().capturing()) {
            byte[] encoded = Objects.requireNonNullElse(operations, Operations.Header.EMPTY);
            Operations.Header header = Operations.Header.read(ChangeLog.reader(encoded));
            List<Section> sections = before.catalog() == after.catalog() && hasOnlyRowOperations(header)
                    ? describeWrites(after.catalog(), header, log)
                    : new ChangeCapture(
                                    before,
                                    after,
                                    log,
                                    new CommitEffects(
                                            before.catalog(), after.catalog(), ddl, header, log.vacatedNames(), rules))
                            .describeAll();
            if (header.bytes() > 0 || !sections.isEmpty()) {
                log.append(sections, header, encoded, entries);
            }
        }
        for (int i = 0; i < ddl.size(); i++) {
            if (ddl.get(i) instanceof CatalogChange.ChangeSlot change) {
                log.apply(change);
            }
        }
        return log.build();
    }

    private static boolean hasOnlyRowOperations(Operations.Header header) {
        for (int i = 0; i < header.tableCount(); i++) {
            if (header.isTruncated(i) || header.isStaged(i)) {
                return false;
            }
        }
        return true;
    }

    private static List<Section> describeWrites(Catalog catalog, Operations.Header header, ChangeLog.Editor log) {
        List<Section> sections = new ArrayList<>(header.tableCount());
        for (int i = 0; i < header.tableCount(); i++) {
            long hash = log.define(catalog.published(header.tableId(i)));
            if (hash != 0) {
                sections.add(new Section(header.tableId(i), hash, hash, null));
            }
        }
        return sections;
    }

    private List<Section> describeAll() {
        log.setVacatedNames(commit.vacatedNamesAfter());
        List<Section> sections = new ArrayList<>();
        for (long id : commit.changedIds) {
            StreamedTable from = old.published(id);
            StreamedTable to = catalog.published(id);
            BulkChange bulk = describeBulk(id);
            if (bulk != null
                    || (commit.written.contains(id) && (from != null || to != null))
                    || (from != null && to != null && from.hash() != to.hash())) {
                Section section = new Section(id, log.define(from), log.define(to), bulk);
                sections.add(section);
                if (section.before() != section.after()) {
                    Stream.of(from, to).filter(Objects::nonNull).forEach(log::charge);
                }
            }
        }
        return sections;
    }

    private @Nullable BulkChange describeBulk(long id) {
        List<Effect> effects = commit.effectsOn(id);
        List<StreamedTable> ended = commit.endedDefinitions(id);
        if (effects.isEmpty() && ended.isEmpty()) {
            return null;
        }
        boolean isCompared = commit.isCompared(id);
        boolean hasOld = isCompared && effects.stream().anyMatch(Effect::hasOld);
        boolean hasNew = isCompared && effects.stream().anyMatch(Effect::hasNew);
        ended.forEach(log::charge);
        return new BulkChange(
                effects,
                hasOld ? retain(before, id) : 0,
                hasNew ? retain(after, id) : 0,
                commit.rewritten.contains(id),
                commit.staged.contains(id),
                ended.stream().map(log::define).toList(),
                hasOld && hasNew ? uniqueKeys(id) : List.of(),
                commit.moved.contains(id));
    }

    private long retain(DatabaseVersion version, long id) {
        TableVersion data = version.table(id);
        return data == null || data.rows().isEmpty() ? 0 : log.retain(version, id);
    }

    /** Returns the keys of both definitions, because a consumer may or may not have applied the same DDL. */
    private List<BulkChange.UniqueKey> uniqueKeys(long id) {
        return Stream.of(old, catalog)
                .flatMap(each -> Objects.requireNonNull(each.table(id)).entries().stream())
                .filter(index -> index.index().unique() && index.index().isActive() && !index.isTask())
                .map(ChangeCapture::uniqueKey)
                .distinct()
                .toList();
    }

    private static BulkChange.UniqueKey uniqueKey(IndexEntries index) {
        TableDef table = index.table();
        return new BulkChange.UniqueKey(
                IntStream.range(0, table.columns().size())
                        .filter(index::usesColumn)
                        .mapToObj(table::columnNumber)
                        .toList(),
                !index.isComputed()
                        && !index.hasUnequalConflicts()
                        && !index.hasValues()
                        && IntStream.range(0, table.columns().size())
                                .filter(index::usesColumn)
                                .allMatch(i ->
                                        hasUniqueText(table.columns().get(i).type())));
    }

    /** Returns whether equal values of a type have the same text. */
    private static boolean hasUniqueText(SqlType type) {
        return switch (type.kind()) {
            case SMALLINT, INTEGER, BIGINT, BOOLEAN, UUID, DATE, TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE, BYTEA -> true;
            case TEXT, VARCHAR -> Collation.of(type).hasEqualityOf(Collation.of(SqlType.TEXT));
            default -> false;
        };
    }
}
