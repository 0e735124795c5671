package org.tarndb.cli.shell;

import org.jspecify.annotations.Nullable;

/** One of several regional ways to write dates or numbers. */
interface Notation {
    /** Returns a value in SQL notation, null if only another notation can read it, or the value itself if none can. */
    @Nullable
    String read(String value);

    /** Returns the option that selects this notation. */
    String option();
}
