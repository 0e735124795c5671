package org.tarndb.storage.checkpoint;

import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.tarndb.storage.checkpoint.Manifest.RunEntry;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.run.RunReader;
import org.tarndb.storage.run.RunSummary;

/** A complete, durable checkpoint. Its runs remain readable until a newer checkpoint commits. Thread-safe. */
public final class Checkpoint {
    private final FileSystem files;
    private final Path directory;
    private final Manifest manifest;
    private final Map<TreeRef, RunEntry> runs = new LinkedHashMap<>();

    Checkpoint(FileSystem files, Path directory, Manifest manifest) {
        this.files = files;
        this.directory = directory;
        this.manifest = manifest;
        for (RunEntry run : manifest.runs()) {
            runs.put(run.tree(), run);
        }
    }

    /** Returns the CSN of the last commit that the checkpoint includes. */
    public long csn() {
        return manifest.csn();
    }

    /** Returns a copy of the catalog bytes passed to {@link CheckpointStore#begin}. */
    public byte[] catalog() {
        return manifest.catalog().clone();
    }

    /** Returns a copy of the properties passed to {@link CheckpointStore#begin}. */
    public byte[] properties() {
        return manifest.properties().clone();
    }

    /** Returns the trees in the order in which they were written. */
    public Set<TreeRef> trees() {
        return Collections.unmodifiableSet(runs.keySet());
    }

    public long entries(TreeRef tree) {
        return run(tree).summary().entries();
    }

    /** Returns the total size of the run files, excluding the manifest. */
    public long sizeBytes() {
        return runs.values().stream()
                .mapToLong(run -> run.summary().sizeBytes())
                .sum();
    }

    /** Returns the path of a tree's run file. */
    public Path file(TreeRef tree) {
        return directory.resolve(run(tree).fileName());
    }

    /**
     * Opens a tree's run. The caller must close the reader.
     *
     * @throws TarnException FILE_CORRUPTED if the file is missing, is corrupted or does not match the manifest
     */
    public RunReader open(TreeRef tree) {
        RunEntry run = run(tree);
        Path path = directory.resolve(run.fileName());
        if (!files.exists(path)) {
            throw FileErrors.missing(path, "The latest checkpoint references this file.");
        }
        RunReader reader = RunReader.open(files, path);
        RunSummary found = reader.summary();
        if (!found.equals(run.summary())) {
            reader.close();
            throw FileErrors.corruptedAt(
                    path, 0, "run does not match the manifest: expected " + run.summary() + ", found " + found);
        }
        return reader;
    }

    RunEntry run(TreeRef tree) {
        RunEntry run = runs.get(tree);
        if (run == null) {
            throw TarnException.internal("checkpoint at CSN " + csn() + " does not contain " + tree);
        }
        return run;
    }

    Manifest manifest() {
        return manifest;
    }
}
