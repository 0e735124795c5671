/**
 * Model-based tests of online index builds. They generate schedules of writer, build and journal events, run them
 * against the engine and a reference model, and compare the two after each event. The rules are specified in
 * {@code docs/internals/online-jobs.md}.
 */
@NullMarked
package org.tarndb.txn.matrix;

import org.jspecify.annotations.NullMarked;
