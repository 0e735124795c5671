/** Tests of the DynamoDB manifest store, against an in-process fake and, in the extended tier, against moto. */
@NullMarked
package org.tarndb.snapshots.dynamodb;

import org.jspecify.annotations.NullMarked;
