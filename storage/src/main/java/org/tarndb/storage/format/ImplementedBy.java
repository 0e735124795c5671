package org.tarndb.storage.format;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The only implementation of a stored interface, for an implementation in a package that the interface cannot import. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface ImplementedBy {
    /** Returns the binary name of the class. */
    String value();
}
