/**
 * DDL statements. They resolve names at execution time and run in the session's transaction, so ROLLBACK undoes them.
 * Online builds are the exception: they run in the background, outside any transaction.
 */
@NullMarked
package org.tarndb.planner.command.ddl;

import org.jspecify.annotations.NullMarked;
