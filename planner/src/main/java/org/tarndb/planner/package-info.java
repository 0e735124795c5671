/**
 * The SQL engine. Clients use the interfaces in {@code api}, which {@code session} implements.
 *
 * <p>The {@code analyzer} package binds expressions and plans simple queries directly. Other queries pass through
 * {@code algebra} and {@code optimizer}. Both routes produce plans for {@code exec}. DDL and utility statements are
 * handled by {@code command}. See {@code docs/internals/query-processing.md}.
 */
@NullMarked
package org.tarndb.planner;

import org.jspecify.annotations.NullMarked;
