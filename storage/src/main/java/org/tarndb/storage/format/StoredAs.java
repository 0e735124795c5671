package org.tarndb.storage.format;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.function.Supplier;

/** The record that represents a class in files, for a class whose own fields cannot be {@link Stored}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface StoredAs {
    /** Returns a record that has a constructor from the annotated class, and supplies an equivalent instance. */
    Class<? extends Supplier<?>> value();
}
