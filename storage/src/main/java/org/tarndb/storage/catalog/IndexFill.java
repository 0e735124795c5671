package org.tarndb.storage.catalog;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.tarndb.storage.format.Stored;

/**
 * The fill in which each row keeps the results of the expressions of an index that calls stored functions. Entries are
 * derived from it, so they stay consistent even if a function is not immutable. See docs/internals/online-jobs.md.
 *
 * @param id an object ID, which changes whenever the results are computed again
 * @param values the types of the key expressions
 * @param settings the session settings under which a build evaluates the expressions
 * @param pending whether an online build has yet to fill the old rows. No node builds entries until it has.
 * @param zoneRules the release of the time zone rules when the computation began, or empty if it is unknown
 */
public record IndexFill(
        @Stored(1) long id,
        @Stored(2) List<ColumnDef> values,
        @Stored(3) SortedMap<String, String> settings,
        @Stored(4) boolean pending,
        @Stored(value = 5, optional = true) String zoneRules) {
    public IndexFill {
        values = List.copyOf(values);
        settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
    }

    public IndexFill with(long changedId, boolean isPending, String rules) {
        return new IndexFill(changedId, values, settings, isPending, rules);
    }

    IndexFill withTypes(UnaryOperator<ColumnDef> replacement) {
        List<ColumnDef> changed = ColumnDef.withTypes(values, replacement);
        return changed == null ? this : new IndexFill(id, changed, settings, pending, zoneRules);
    }
}
