package org.tarndb.planner.function;

import java.util.Map;

/** An {@link Extension} with views. Every user may read them, and each shows the function that has its name. */
public interface ViewProvider {
    /** Returns the SQL text of the arguments for each view's function, by name. */
    Map<String, String> views();
}
