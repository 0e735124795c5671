package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/**
 * A statement that writes or reads a backup repository.
 *
 * @param retain the retention policy of BACKUP, or null
 * @param directory the target of RESTORE, or null
 */
public record Backup(
        Kind kind,
        String location,
        @Nullable Retention retain,
        @Nullable String directory,
        List<Option> options,
        Position position)
        implements Statement {
    /** The keywords before the location. */
    public enum Kind {
        BACKUP_TO,
        SHOW_BACKUPS_FROM,
        CHECK_BACKUPS_FROM,
        RESTORE_FROM;

        /** Returns the keywords without the preposition. */
        public String command() {
            return name().substring(0, name().lastIndexOf('_')).replace('_', ' ');
        }
    }

    public Backup {
        options = List.copyOf(options);
    }
}
