package org.tarndb.snapshots.manifeststore;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.tarndb.snapshots.testkit.FailureTableSuite;
import org.tarndb.snapshots.testkit.StorePair;

@Tag("both-tiers")
class JdbcFailureTableTest extends FailureTableSuite {
    @Override
    protected Stream<StorePair> stores() {
        return Database.pairs();
    }
}
