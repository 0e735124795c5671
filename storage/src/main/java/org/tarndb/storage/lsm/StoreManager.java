package org.tarndb.storage.lsm;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.run.BlockCache;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.run.RunDirectory;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.version.NamedStore;

/** The storage of one database, as its readers and writers use it. Thread-safe. */
public final class StoreManager {
    /** The storage of a database that keeps every table on the heap. */
    public static final StoreManager HEAP = new StoreManager(new StorageOptions(null, 0, 0), null);

    private final StorageOptions options;
    private final @Nullable RunDirectory directory;
    private final List<Supplier<Collection<SortedStore>>> roots = new CopyOnWriteArrayList<>();

    private StoreManager(StorageOptions options, @Nullable RunDirectory directory) {
        this.options = options;
        this.directory = directory;
    }

    /**
     * Creates the storage for a directory of runs.
     *
     * @param temporary the place for new runs if the directory must not be modified, or null
     */
    public static StoreManager inDirectory(
            FileSystem files, StorageOptions options, Path path, @Nullable SortFiles temporary) {
        BlockCache cache = options.cacheBytes() == 0 ? HeapBudget.SHARED_CACHE : new BlockCache(options.cacheBytes());
        return new StoreManager(options, new RunDirectory(files, path, temporary, cache));
    }

    /** Creates the storage of an in-memory database, which uses temporary runs only if its default engine is LSM. */
    public static StoreManager inMemory(Env env, StorageOptions options) {
        return options.defaultEngine() == TableEngine.LSM
                ? inDirectory(
                        env.files(),
                        options,
                        Path.of(""),
                        SortFiles.inSystemDirectory(env.files(), env.entropy()::nextUuid))
                : new StoreManager(options, null);
    }

    /** Returns whether tables can use the LSM engine. */
    public boolean hasDirectory() {
        return directory != null;
    }

    /** Returns the run directory, which must {@linkplain #hasDirectory exist}. */
    public RunDirectory directory() {
        return Objects.requireNonNull(directory);
    }

    public Pin pin() {
        return directory == null ? Pin.NONE : directory.pin();
    }

    /** Registers a holder of old stores that readers can still obtain. The supplier must be thread-safe. */
    public void addRoots(Supplier<Collection<SortedStore>> stores) {
        if (directory != null) {
            roots.add(stores);
        }
    }

    /** Removes a holder that {@link #addRoots} has registered, and deletes the runs that only it has kept. */
    public void removeRoots(Supplier<Collection<SortedStore>> stores) {
        if (directory != null && roots.remove(stores)) {
            directory.requestSweep();
        }
    }

    List<Supplier<Collection<SortedStore>>> roots() {
        return roots;
    }

    /** Returns the heap size of undumped changes at which a dump starts. */
    public long memtableBytes() {
        return options.memtableBytes() == 0 ? HeapBudget.memtableBytes() : options.memtableBytes();
    }

    /** Returns the size from which a new value is stored outside its row. */
    public int largeValueBytes() {
        return options.largeValueBytes();
    }

    /** Returns the engine of a new table that names none. */
    public TableEngine defaultEngine() {
        return directory == null || options.defaultEngine() == TableEngine.MEMORY
                ? TableEngine.MEMORY
                : TableEngine.LSM;
    }

    public TableEngine engineOf(TableDef table) {
        return directory == null ? TableEngine.MEMORY : table.engine();
    }

    /** Returns table options that record the default engine, unless they name an engine or imply the default. */
    public SortedMap<String, String> withDefaultEngine(SortedMap<String, String> tableOptions) {
        SortedMap<String, String> completed = new TreeMap<>(tableOptions);
        if (options.defaultEngine() == TableEngine.MEMORY) {
            completed.putIfAbsent(TableOption.ENGINE.name(), TableEngine.MEMORY.sqlName());
        }
        return completed;
    }

    /** Returns the space for stores that are keyed by the table's row keys. */
    public StoreSpace space(TableDef table) {
        return engineOf(table) == TableEngine.LSM ? diskSpace(null).forRows(table.layout()) : StoreSpace.HEAP;
    }

    /** Returns the space for the entries of an index. */
    public StoreSpace space(IndexEntries index) {
        return engineOf(index.table()) == TableEngine.LSM ? diskSpace(index) : StoreSpace.HEAP;
    }

    /** Returns the space in the run directory for the changes of a transaction to a table of either engine. */
    public StoreSpace changeSpace() {
        return diskSpace(null).forChanges();
    }

    /** Behaves like {@link #changeSpace()} for rows that the table, if it is known, may adopt with their runs. */
    public StoreSpace changeSpace(@Nullable TableDef table) {
        return table == null || engineOf(table) != TableEngine.LSM
                ? changeSpace()
                : space(table).forChanges();
    }

    /** Returns the space in the run directory for a store of either engine. */
    public StoreSpace diskSpaceOf(NamedStore named) {
        boolean isRows = named.index() == null && named.columnId() == null;
        return isRows && engineOf(named.table()) == TableEngine.LSM ? space(named.table()) : diskSpace(named.index());
    }

    /** Returns the space in the run directory, regardless of the engine, for an index or, if it is null, for rows. */
    public StoreSpace diskSpace(@Nullable IndexEntries index) {
        StoreSpace space =
                new StoreSpace(directory, () -> index == null ? null : index.codecIfAvailable(), memtableBytes());
        RowLayout copy = index == null ? null : index.copyLayout();
        return copy == null ? space : space.forRows(copy);
    }
}
