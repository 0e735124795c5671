package org.tarndb.snapshots.publication;

import java.nio.file.Path;
import java.util.Objects;
import org.tarndb.storage.checkpoint.Lineage;
import org.tarndb.storage.env.UserPath;
import org.tarndb.txn.snapshot.PublicationService;

/**
 * The identity under which a database publishes.
 *
 * @param id the database ID, which copies of the directory share
 * @param directory the real path of the database, or an empty string if it is in memory or replicated
 * @param lineage distinguishes the directory from a copy with the same path
 * @param scheduled whether a publication started the run, as opposed to a statement
 */
public record SourceDatabase(String id, String directory, Lineage lineage, boolean scheduled) {

    static SourceDatabase of(PublicationService.Source source, boolean scheduled) {
        Path stateFile = source.stateFile();
        Path directory = stateFile == null ? null : stateFile.getParent();
        return new SourceDatabase(
                source.id().get().toString(),
                directory == null
                        ? ""
                        : Objects.requireNonNullElse(UserPath.resolveLinks(directory), directory)
                                .toString(),
                source.lineage(),
                scheduled);
    }
}
