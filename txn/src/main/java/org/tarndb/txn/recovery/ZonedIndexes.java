package org.tarndb.txn.recovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.type.TimeZones;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.index.IndexLoader;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.memory.MemoryAccount;

/**
 * The indexes whose entries depend on the JDK's time zone rules. The entries of a running database always follow the
 * rules of its own JVM. Each checkpoint and each copy for another node names its rules, and a reader with other ones
 * computes these entries again before it applies any commit.
 */
final class ZonedIndexes {
    private ZonedIndexes() {}

    /** Returns the release of this JVM's rules, or an empty string if no index can depend on them. */
    static String rulesOf(Catalog catalog) {
        for (TableDef table : catalog.storedTables()) {
            for (IndexDef index : table.storedIndexes()) {
                if (index.shape().mayNameZone()) {
                    return TimeZones.rulesVersion();
                }
            }
        }
        return "";
    }

    /** Returns the indexes whose stored entries cannot be used. {@code storedRules} is empty if they are unknown. */
    static List<IndexEntries> outdated(Catalog catalog, String storedRules) {
        return storedRules.equals(rulesOf(catalog))
                ? List.of()
                : catalog.storedTables().stream()
                        .flatMap(table -> table.storedIndexes().stream().map(table::entries))
                        .filter(IndexEntries::dependsOnZoneRules)
                        .toList();
    }

    /** Leaves an index to a background build. */
    static DatabaseVersion discard(DatabaseVersion version, IndexEntries index) {
        return with(version, index, IndexVersion.startBuild(index.index().id()));
    }

    /** Rebuilds an index, or restarts its unfinished build. A unique index keeps the rows whose keys now collide. */
    static DatabaseVersion rebuild(DatabaseVersion version, IndexEntries index, SortFiles files, StoreManager stores) {
        if (!index.index().isActive()) {
            return discard(version, index);
        }
        SortSpace sorts = new SortSpace(files, new MemoryAccount(Long.MAX_VALUE), stores);
        SortedStore rows = dataOf(version, index).rows(index);
        SortedStore entries =
                IndexLoader.entries(index, rows, SortedStore.empty(), false, sorts, SortSpace.defaultBytes(), () -> {});
        return with(version, index, new IndexVersion(index.index().id(), entries, BuildCursor.END));
    }

    /** Names the indexes that only REINDEX can update, because the rows hold the results of their stored functions. */
    static List<String> warnings(Catalog catalog) {
        List<String> warnings = new ArrayList<>();
        for (TableDef table : catalog.storedTables()) {
            for (IndexDef index : table.indexes()) {
                if (index.shape().hasOutdatedFill(catalog)) {
                    warnings.add("index \"" + index.name() + "\" of table \"" + table.name()
                            + "\" may follow other time zone rules; queries ignore it until REINDEX");
                }
            }
        }
        return warnings;
    }

    private static DatabaseVersion with(DatabaseVersion version, IndexEntries index, IndexVersion entries) {
        return version.withTable(index.table().id(), dataOf(version, index).withIndex(entries));
    }

    private static TableVersion dataOf(DatabaseVersion version, IndexEntries index) {
        return Objects.requireNonNull(version.table(index.table().id()));
    }
}
