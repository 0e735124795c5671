package org.tarndb.storage.testkit;

/** An error that unwinds a waiting actor's stack when the scheduler closes. */
final class ActorStoppedError extends Error {
    private static final long serialVersionUID = 1L;

    ActorStoppedError(String name) {
        super("The scheduler of " + name + " was closed", null, false, false);
    }
}
