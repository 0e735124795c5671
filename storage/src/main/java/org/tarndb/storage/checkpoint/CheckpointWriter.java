package org.tarndb.storage.checkpoint;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.checkpoint.Manifest.RunEntry;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.EntrySource;
import org.tarndb.storage.run.RunSummary;
import org.tarndb.storage.run.RunWriter;

/**
 * A writer for one checkpoint. Closing it after a failure leaves the previous checkpoint intact. Not thread-safe.
 *
 * <p>The order of operations makes the commit atomic:
 *
 * <ol>
 *   <li>Force all runs and sync the directory.
 *   <li>Write and force the manifest under a temporary name.
 *   <li>Rename the manifest and sync the directory.
 *   <li>Delete obsolete files.
 * </ol>
 */
public final class CheckpointWriter implements AutoCloseable {
    private final CheckpointStore store;
    private final FileSystem files;
    private final Path directory;
    private final @Nullable Checkpoint previous;
    private final Manifest draft;
    private final List<RunEntry> runs = new ArrayList<>();
    private final List<Path> created = new ArrayList<>();
    private boolean ended;

    /** Once the rename is attempted, the files may form the latest checkpoint, so {@link #close} must keep them. */
    private boolean renameAttempted;

    /** Creates a writer. {@code draft} is the manifest without its runs. */
    CheckpointWriter(
            CheckpointStore store, FileSystem files, Path directory, @Nullable Checkpoint previous, Manifest draft) {
        this.store = store;
        this.files = files;
        this.directory = directory;
        this.previous = previous;
        this.draft = draft;
    }

    /** Writes a tree's entries to a new run. The run is not durable until {@link #commit} returns. */
    public void writeTree(TreeRef tree, EntrySource entries) {
        String name = CheckpointNames.run(draft.sequence(), tree);
        Path path = directory.resolve(name);
        created.add(path);
        try (RunWriter run = RunWriter.create(files, path)) {
            while (entries.next()) {
                run.add(entries.key(), entries.value());
            }
            RunSummary summary = run.finish();
            runs.add(new RunEntry(tree, name, summary));
        }
    }

    /** Reuses the previous checkpoint's run for a tree that has not changed. */
    public void reuseTree(TreeRef tree) {
        if (previous == null) {
            throw TarnException.internal("cannot reuse " + tree + " without a previous checkpoint");
        }
        runs.add(previous.run(tree));
    }

    /** Durably installs this checkpoint as the latest, then tries to delete obsolete files. */
    public Checkpoint commit() {
        if (ended) {
            throw TarnException.internal("checkpoint at CSN " + draft.csn() + " is already committed or aborted");
        }
        files.syncDirectory(directory);
        Manifest manifest = new Manifest(
                draft.databaseId(),
                draft.sequence(),
                draft.csn(),
                draft.properties(),
                draft.catalog(),
                List.copyOf(runs));
        Path temporary = directory.resolve(CheckpointNames.temporaryManifest(draft.sequence()));
        created.add(temporary);
        writeForced(temporary, manifest.encode());
        renameAttempted = true;
        files.rename(temporary, directory.resolve(CheckpointNames.manifest(draft.sequence())));
        files.syncDirectory(directory);
        Checkpoint committed = new Checkpoint(files, directory, manifest);
        ended = true;
        store.finishWriting(committed);
        try {
            store.deleteObsoleteFiles(committed);
        } catch (TarnException e) {
            // The checkpoint is already durable. The next checkpoint retries the cleanup and reports a failure.
            return committed;
        }
        return committed;
    }

    private void writeForced(Path path, byte[] bytes) {
        try (FileHandle file = files.open(path, OpenMode.CREATE)) {
            file.write(0, bytes, 0, bytes.length);
            file.force();
        }
    }

    /** Aborts the checkpoint unless it was committed, and tries to delete its files. */
    @Override
    public void close() {
        if (ended) {
            return;
        }
        ended = true;
        try {
            if (!renameAttempted) {
                deleteCreated();
            }
        } catch (TarnException e) {
            // The next checkpoint or the next startup deletes the remaining files.
        } finally {
            store.finishWriting(null);
        }
    }

    private void deleteCreated() {
        for (Path path : created) {
            if (files.exists(path)) {
                files.delete(path);
            }
        }
    }
}
