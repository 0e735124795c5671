package org.tarndb.txn.migration;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.constraint.VersionReferences;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.ddl.CatalogChange;

/**
 * The stage that enforces one foreign key after other stages have changed one of its tables. It either checks the key,
 * or performs its ON DELETE action, which writes the referencing table.
 */
final class ReferenceStage extends Stage {
    private final TableDef child;
    private final ForeignKeyDef key;
    private final VersionReferences references;
    private final boolean performsAction;

    /** The stage whose effect the key is enforced on, or null if the key is new. */
    private final @Nullable DataStage cause;

    private @Nullable TableVersion lastChildren;
    private @Nullable TableVersion lastParents;
    /** The referenced table before the cause. */
    private @Nullable TableVersion lastOriginal;
    /** The referencing table before the cause. */
    private @Nullable TableVersion lastOriginalChildren;

    ReferenceStage(Inputs inputs, ForeignKeyReference reference, @Nullable DataStage cause, boolean performsAction) {
        super(inputs, performsAction ? reference.table().id() : CatalogChange.NO_TABLE);
        this.child = reference.table();
        this.key = reference.key();
        this.references = new VersionReferences(inputs.catalog(), reference);
        this.cause = cause;
        this.performsAction = performsAction;
    }

    @Override
    void advance(Round round) {
        TableVersion children = inputs.read(round, child.id());
        TableVersion parents = inputs.read(round, key.referencedTableId());
        round.statement().waits().awaitForeignKeyIndexes();
        if (cause != null
                && !performsAction
                && round.isLong()
                && cause.isNearInput(child.id(), children)
                && cause.isNearInput(key.referencedTableId(), parents)) {
            // As in the first round, check the small effect of the cause instead of the changes since the last round.
            lastChildren = null;
            lastParents = null;
            lastOriginal = null;
            round.runUncounted(() -> enforceChanges(round, children, parents));
        } else {
            enforceChanges(round, children, parents);
        }
    }

    private void enforceChanges(Round round, TableVersion children, TableVersion parents) {
        boolean isFirst = lastChildren == null;
        TableVersion oldChildren = lastChildren != null ? lastChildren : before(child.id(), children);
        TableVersion oldParents = lastParents != null ? lastParents : before(key.referencedTableId(), parents);
        ScratchStore rows = new ScratchStore(round);
        if (isFirst && cause == null) {
            round.scan(children, (rowKey, row) -> enforce(round, children, parents, rowKey, row, false, rows));
        } else {
            round.forEachChange(oldChildren, children, change -> {
                byte[] row = change.after();
                if (performsAction && !isFirst) {
                    rows.copy(child, children, change.key());
                }
                boolean isKnownValid = !performsAction
                        && row != null
                        && references.haveSameReference(oldChildren, change.before(), children, row);
                if (row != null && !isKnownValid) {
                    enforce(round, children, parents, change.key(), row, false, rows);
                }
            });
            round.forEachChange(oldParents, parents, change -> {
                byte[] removed = references.keyOf(oldParents, change.before());
                byte[] added = references.keyOf(parents, change.after());
                if (!Arrays.equals(removed, added)) {
                    if (removed != null && references.exists(parents, removed)) {
                        round.statement().transaction().changedKeys().onRenumbered(key.referencedTableId());
                    }
                    enforceKey(round, children, parents, removed, rows);
                    enforceKey(round, children, parents, performsAction ? added : null, rows);
                }
            });
        }
        TableVersion original = before(key.referencedTableId(), parents);
        TableVersion originalChildren = before(child.id(), children);
        if (cause != null && lastOriginal != null) {
            // A row is exempt if it was an orphan before the cause, which a write to either table can change.
            TableVersion oldOriginal = lastOriginal;
            round.forEachChange(oldOriginal, original, change -> {
                byte[] removed = references.keyOf(oldOriginal, change.before());
                byte[] added = references.keyOf(original, change.after());
                for (byte[] changed : Arrays.asList(removed, added)) {
                    if (changed != null && !Arrays.equals(removed, added) && !references.exists(parents, changed)) {
                        enforceKey(round, children, parents, changed, rows);
                    }
                }
            });
            if (!key.isValidated() && !performsAction) {
                round.forEachChange(Objects.requireNonNull(lastOriginalChildren), originalChildren, change -> {
                    byte[] row = children.rows().get(change.key());
                    if (row != null) {
                        enforce(round, children, parents, change.key(), row, false, rows);
                    }
                });
            }
        }
        if (performsAction) {
            SortedStore changed = rows.build();
            writtenRows += changed.size();
            result = round.apply(child, result == null ? round.fork(child, children) : result, changed, true);
        }
        lastChildren = children;
        lastParents = parents;
        lastOriginal = original;
        lastOriginalChildren = originalChildren;
    }

    /** Returns a table as it was before the cause and the actions that it has triggered. */
    private TableVersion before(long tableId, TableVersion otherwise) {
        return cause == null ? otherwise : cause.inputOf(tableId);
    }

    private void enforceKey(
            Round round, TableVersion children, TableVersion parents, byte @Nullable [] referenced, ScratchStore rows) {
        if (referenced != null) {
            references.forEachReferencing(children, referenced, (rowKey, row) -> {
                round.countRow();
                if (performsAction) {
                    rows.copy(child, children, rowKey);
                }
                enforce(round, children, parents, rowKey, row, true, rows);
            });
        }
    }

    private void enforce(
            Round round,
            TableVersion children,
            TableVersion parents,
            byte[] rowKey,
            byte[] row,
            boolean removed,
            ScratchStore rows) {
        byte[] referenced = references.referencedBy(children, row);
        if (referenced == null || references.exists(parents, referenced)) {
            return;
        }
        boolean existed = cause != null && references.exists(before(key.referencedTableId(), parents), referenced);
        if (cause != null && !existed) {
            TableVersion oldChildren = before(child.id(), children);
            if (references.haveSameReference(oldChildren, oldChildren.rows().get(rowKey), children, row)) {
                return; // The row violated the key before, as is possible with NOT VALID or disabled triggers.
            }
        }
        if (!performsAction) {
            TarnException violation = references.violation(referenced, rowKey, removed || existed);
            if (cause != null
                    && round.statement().transaction().constraintModes().isDeferred(key)) {
                // A later statement may restore the reference.
                throw new BlockingRequiredException(
                        "It violates a deferred constraint: " + violation.primaryMessage() + ".");
            }
            throw violation;
        }
        byte[] changed = key.onDelete() == ReferentialAction.CASCADE
                ? null
                : round.statement().transaction().stamp(child, references.withoutReference(rowKey, row));
        rows.put(rowKey, Round.attach(child, children, changed));
    }
}
