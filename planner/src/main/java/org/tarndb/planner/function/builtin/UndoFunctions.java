package org.tarndb.planner.function.builtin;

import static org.tarndb.planner.function.builtin.SystemFunctions.services;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.KeyPart;
import org.tarndb.storage.codec.RowAddresses;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** The function that returns the script to undo a migration, and those that the script calls. */
final class UndoFunctions implements FunctionLibrary {
    @Override
    public void declare(Declarations d) {
        d.scalar(
                        "tarn_undo() -> text",
                        "[Script](undo.md) that reverses the last committed migration.",
                        a -> services(a).catalog().undoScript(null, a.context()))
                .stable();
        d.scalar(
                        "tarn_undo(id bigint) -> text",
                        "Script that reverses a migration, or the last one if `id` is null.",
                        a -> services(a).catalog().undoScript(a.isNull(0) ? null : a.integer(0), a.context()))
                .neverNull()
                .stable();
        d.scalar(
                        "tarn_undo_start(id bigint, objects text[]) -> boolean",
                        "Fails the transaction if the objects of a migration have been altered or migrated since.",
                        a -> {
                            services(a).catalog().startUndo(a.integer(0), texts(a, 1), a.context());
                            return true;
                        })
                .volatileResult();
        d.scalar(
                        "tarn_undo_check_keys(id bigint, name text, selection text) -> boolean",
                        "Fails the transaction if an undo [cannot pair](undo.md#changed-keys) the rows of a table.",
                        a -> {
                            services(a).catalog().checkUndoKeys(a.integer(0), a.text(1), a.text(2), a.context());
                            return true;
                        })
                .volatileResult();
        d.scalar(
                        "tarn_undo_reused_keys(id bigint, name text) -> bytea[]",
                        "The primary keys that newer rows of a table or partition have [taken](undo.md#reused-keys) since.",
                        a -> services(a).catalog().reusedKeys(a.integer(0), a.text(1), a.context()))
                .stable();
        d.scalar(
                "tarn_has_key(keys bytea[], any...) -> boolean",
                "Whether a result of `tarn_undo_reused_keys` has the key with these columns, in order and without casts.",
                UndoFunctions::hasKey);
        d.scalar(
                        "tarn_undo_verify(id bigint) -> boolean",
                        "Fails unless the definitions that a migration changed have their earlier form.",
                        a -> {
                            services(a).catalog().verifyUndo(a.integer(0), a.context());
                            return true;
                        })
                .stable();
        d.scalar(
                        "tarn_conflict(message text, keys text[]) -> boolean",
                        "Fails with 55000, and lists the keys of the conflicting rows.",
                        UndoFunctions::fail)
                .neverNull()
                .volatileResult();
        d.scalar(
                "tarn_row_key(tid) -> bytea",
                "The part of a `ctid` that updates preserve.",
                a -> RowAddresses.rowKey((String) a.value(0)));
    }

    private static Object hasKey(Arguments a) {
        List<@Nullable Object> keys = SqlType.elements(a.value(0));
        if (keys.isEmpty()) {
            return false;
        }
        KeyCodec codec = a.cached(a.count(), KeyCodec.class, () -> {
            List<Integer> parts = Lists.range(a.count() - 1);
            return KeyCodec.of(Lists.map(parts, part -> new KeyPart(a.type(part + 1), false, false, false)), parts);
        });
        byte[] key = codec.encode(Arrays.copyOfRange(a.toArray(), 1, a.count()));
        return Collections.binarySearch(keys, key, (x, y) -> Arrays.compareUnsigned((byte[]) x, (byte[]) y)) >= 0;
    }

    private static Object fail(Arguments a) {
        TarnException error = new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, a.isNull(0) ? "conflict" : a.text(0))
                .withHint("The comment above this statement of the script says how to proceed.");
        throw a.isNull(1) ? error : error.withDetail("The rows include " + String.join(", ", texts(a, 1)) + ".");
    }

    private static List<String> texts(Arguments a, int position) {
        return SqlType.elements(a.value(position)).stream().map(String::valueOf).toList();
    }
}
