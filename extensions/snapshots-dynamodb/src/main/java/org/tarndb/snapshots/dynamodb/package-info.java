/**
 * A manifest store in Amazon DynamoDB.
 *
 * <p>Each manifest row is an item with the attributes of Lance's DynamoDB store ({@code base_uri}, {@code version},
 * {@code path} and {@code size}) plus {@code sha256}. Each location also has a <em>counter</em> item at version 0,
 * which every claim and drop increments. Writers use it for optimistic locking: if the counter is unchanged, the rows
 * that the writer read are still current. Expiry bypasses the counter, which is safe because it never removes the
 * latest version.
 *
 * <p>Every write is a transaction with an idempotency token, so a retry after a lost response succeeds instead of
 * failing its condition. DynamoDB forgets tokens after ten minutes; the commit protocol then recognizes its own row by
 * content.
 */
@NullMarked
package org.tarndb.snapshots.dynamodb;

import org.jspecify.annotations.NullMarked;
