package org.tarndb.planner.function;

import java.util.List;
import java.util.function.UnaryOperator;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.type.DataType;

/**
 * A group of functions, operators, types and operator classes that {@code CREATE EXTENSION} adds to a database.
 * Register implementations with {@link java.util.ServiceLoader}. One instance serves all databases, so it must be
 * thread-safe.
 *
 * <p>The signatures in {@link #declare} can name the types of this extension and of those that it requires. See
 * docs/guide/writing-an-extension.md.
 */
public interface Extension extends FunctionLibrary {

    /**
     * A configuration parameter.
     *
     * @param name a name with a prefix, such as {@code pg_trgm.similarity_threshold}
     * @param parser returns the normal form of a value, or throws {@link IllegalArgumentException}
     */
    record Setting(String name, String defaultValue, UnaryOperator<String> parser) {}

    /** Returns the name in {@code CREATE EXTENSION}. Databases store it. */
    String name();

    default String version() {
        return "1.0";
    }

    /** Returns the initial comment. */
    String description();

    /** Returns the names of the extensions that must be installed first. */
    default List<String> requires() {
        return List.of();
    }

    /** Returns whether a user with the CREATE privilege on the database may install it, and not only administrators. */
    default boolean isTrusted() {
        return false;
    }

    /** Returns at most 15 types. Add new ones at the end, because the position determines the OID. */
    default List<DataType> types() {
        return List.of();
    }

    /** Returns the classes for inverted indexes. */
    default List<OperatorClass> operatorClasses() {
        return List.of();
    }

    default List<Setting> settings() {
        return List.of();
    }

    /** Returns the types of the counterpart in PostgreSQL that are missing, each as "type x". */
    default List<String> unsupported() {
        return List.of();
    }

    @Override
    default void declare(Declarations declarations) {}
}
