/**
 * The implementation of {@link org.tarndb.planner.api}, and the first stage of the SQL pipeline.
 *
 * <p>Each open database has one
 * {@link org.tarndb.planner.session.SqlEngine}, which owns the plan cache, and one
 * {@link org.tarndb.planner.session.DefaultSession} per client. The session's {@code StatementPreparer} plans
 * statements through {@code StatementTable}, and its {@code StatementExecutor} runs the plans in transactions.
 */
@NullMarked
package org.tarndb.planner.session;

import org.jspecify.annotations.NullMarked;
