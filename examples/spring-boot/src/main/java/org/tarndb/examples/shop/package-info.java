/** A web application that adds a unique index while it serves writes. */
@NullMarked
package org.tarndb.examples.shop;

import org.jspecify.annotations.NullMarked;
