package org.tarndb.planner.session;

import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.job.StatementJob;

/**
 * The names that a stage may look up while it runs: each word in its routines and in the literals of {@code nextval}.
 * No lock protects their meaning, so the stage checks after each round that all its rows have used the same one.
 * Computed names are not covered.
 */
final class LateBoundNames {
    private static final Pattern WORD = Pattern.compile("(?U)[\\w$]+|\"(?=([^\"]+)\")");
    private static final Pattern SEQUENCE = Pattern.compile("(?i)nextval\\s*\\(\\s*'([^']*)'");

    private final Set<String> names = new HashSet<>();
    private Catalog checked;

    /** Collects the names. Later checks compare their meaning with that in the {@code committed} catalog. */
    LateBoundNames(String sql, Collection<RoutineDef> routines, Catalog committed) {
        SEQUENCE.matcher(sql).results().forEach(call -> names.addAll(wordsOf(call.group(1))));
        routines.forEach(routine -> names.addAll(wordsOf(routine.body().text())));
        checked = committed;
    }

    /** Returns the words of a text, folded like identifiers. */
    static Set<String> wordsOf(String text) {
        Set<String> words = new HashSet<>();
        for (Matcher word = WORD.matcher(text); word.find(); ) {
            words.add(word.group(1) != null ? word.group(1) : word.group().toLowerCase(Locale.ROOT));
        }
        return words;
    }

    /** Throws MIGRATION_CONFLICT if another transaction has changed the meaning of one of the names. */
    void requireUnchanged(Catalog committed) {
        if (committed == checked) {
            return;
        }
        for (String name : names) {
            if (!meaning(name, checked).equals(meaning(name, committed))) {
                throw new TarnException(
                                ErrorCode.MIGRATION_CONFLICT,
                                "definition of \"" + name + "\" changed during a backfill")
                        .withHint("Retry the transaction.");
            }
        }
        checked = committed;
    }

    private static Set<String> meaning(String name, Catalog catalog) {
        Set<String> found = new HashSet<>();
        for (SchemaObject object : catalog.objectsWithName(name)) {
            if (!object.name().isTemporary()) {
                found.add(StatementJob.definitionOf(object));
            }
        }
        return found;
    }
}
