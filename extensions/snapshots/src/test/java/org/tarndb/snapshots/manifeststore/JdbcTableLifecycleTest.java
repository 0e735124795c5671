package org.tarndb.snapshots.manifeststore;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.tarndb.snapshots.testkit.StorePair;
import org.tarndb.snapshots.testkit.TableLifecycleSuite;

@Tag("both-tiers")
class JdbcTableLifecycleTest extends TableLifecycleSuite {
    @Override
    protected Stream<StorePair> stores() {
        return Database.pairs();
    }
}
