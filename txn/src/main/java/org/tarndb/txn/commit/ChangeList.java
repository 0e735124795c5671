package org.tarndb.txn.commit;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import org.tarndb.txn.ddl.CatalogChange;

/**
 * An immutable list of catalog changes that is extended in amortized constant time. A list shares its array with its
 * first extension, so only one thread may extend it.
 */
public final class ChangeList extends AbstractList<CatalogChange> implements RandomAccess {
    private final CatalogChange[] elements;
    private final int size;

    private ChangeList(CatalogChange[] elements, int size) {
        this.elements = elements;
        this.size = size;
    }

    /** Returns a list with one more change. */
    static ChangeList append(List<CatalogChange> changes, CatalogChange change) {
        int size = changes.size();
        CatalogChange[] elements =
                changes instanceof ChangeList list && size < list.elements.length && list.elements[size] == null
                        ? list.elements
                        : changes.toArray(new CatalogChange[2 * size + 1]);
        elements[size] = change;
        return new ChangeList(elements, size + 1);
    }

    /** Returns whether a list begins with another, in constant time if they share an array. */
    public static boolean startsWith(List<CatalogChange> changes, List<CatalogChange> prefix) {
        return changes.size() >= prefix.size()
                && (changes == prefix
                        || (changes instanceof ChangeList a
                                && prefix instanceof ChangeList b
                                && a.elements == b.elements)
                        || Arrays.equals(changes.subList(0, prefix.size()).toArray(), prefix.toArray()));
    }

    @Override
    public CatalogChange get(int index) {
        return elements[Objects.checkIndex(index, size)];
    }

    @Override
    public int size() {
        return size;
    }
}
