package org.tarndb.storage.format;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The number that identifies a record component, or a subclass of a sealed type, in files. A released number must never
 * change or be reused. See docs/internals/file-format.md.
 *
 * <p>A field that has its default value is not written, so an older release can read any data that does not use a new
 * field. The default is 0, false, empty, or the first constant of an enum.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.TYPE})
public @interface Stored {
    /** Returns the positive number, which is unique within the record or the sealed type. */
    int value();

    /** Returns whether the field's default is null. */
    boolean nullable() default false;

    /**
     * Returns whether a release that does not know the field skips it instead of rejecting the data. That release omits
     * the field when it next writes the record, so resetting the field to its default must always be harmless.
     */
    boolean optional() default false;
}
