package org.tarndb.snapshots.s3;

import java.util.stream.Stream;
import org.tarndb.snapshots.testkit.FailureTableSuite;
import org.tarndb.snapshots.testkit.StorePair;

class S3FailureTableTest extends FailureTableSuite {
    @Override
    protected Stream<StorePair> stores() {
        return Stream.of(S3Server.pair());
    }
}
