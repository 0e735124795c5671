/**
 * The API between the database engine and its front ends, such as the JDBC driver. A front end needs only this package,
 * {@code org.tarndb.storage.type} and {@code org.tarndb.storage.error}.
 *
 * <pre>{@code
 * try (Session session = SessionFactory.load().open(ConnectionSettings.of("mem:"))) {
 *     Result result = session.execute(session.prepare("SELECT 1"), new Parameters(0), 0);
 *     try (Rows rows = result.rows()) {
 *         while (rows.next()) {
 *             System.out.println(rows.getLong(0));
 *         }
 *     }
 * }
 * }</pre>
 */
@NullMarked
package org.tarndb.planner.api;

import org.jspecify.annotations.NullMarked;
