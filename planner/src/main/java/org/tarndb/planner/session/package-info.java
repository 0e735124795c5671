/**
 * The implementation of {@link org.tarndb.planner.api}, and the first stage of the SQL pipeline.
 *
 * <p>Each open database has one {@link org.tarndb.planner.session.SqlEngine}, which owns the plan cache, and one
 * {@link org.tarndb.planner.session.DefaultSession} per client. {@code docs/internals/sessions.md} lists its parts.
 */
@NullMarked
package org.tarndb.planner.session;

import org.jspecify.annotations.NullMarked;
