package org.tarndb.planner.function;

/**
 * A group of SQL functions. Applications register implementations with {@link java.util.ServiceLoader}. The functions
 * are then available in every database of the JVM.
 */
public interface FunctionLibrary {
    /** Declares the functions. The registry calls this method when it first needs the library. */
    void declare(Declarations declarations);
}
