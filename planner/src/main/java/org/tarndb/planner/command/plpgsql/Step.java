package org.tarndb.planner.command.plpgsql;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A compiled PL/pgSQL statement. It belongs to one session, and keeps the state of a call only in the frame. */
@FunctionalInterface
interface Step {
    /** The destination of EXIT, CONTINUE or RETURN. Compared by identity. */
    final class Jump {
        static final Jump RETURN = new Jump();
    }

    /** Executes the statement. Returns null if the next statement follows. */
    @Nullable
    Jump run(Frame frame);

    /** Creates a step that never jumps. */
    static Step of(Consumer<Frame> action) {
        return frame -> {
            action.accept(frame);
            return null;
        };
    }
}
