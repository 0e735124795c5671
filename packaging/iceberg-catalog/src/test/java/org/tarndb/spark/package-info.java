/** Tests of the catalog jar with Apache Spark. */
@NullMarked
package org.tarndb.spark;

import org.jspecify.annotations.NullMarked;
