package org.tarndb.txn.snapshot;

import java.util.function.Consumer;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.txn.access.ExternalAccess;

/**
 * The context of a call to a {@link SnapshotProvider}.
 *
 * @param access the policy that the provider must apply to every location, object and store
 * @param warnings a callback for non-fatal failures; it runs on the calling thread and must not block or throw
 * @param cancellation aborts the call unless it has already taken effect
 */
public record SnapshotCall(Env env, ExternalAccess access, Consumer<String> warnings, Cancellation cancellation) {}
