package org.tarndb.snapshots.manifeststore;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.tarndb.snapshots.testkit.ProtocolScenarioSuite;
import org.tarndb.snapshots.testkit.StorePair;

@Tag("both-tiers")
class JdbcProtocolScenarioTest extends ProtocolScenarioSuite {
    @Override
    protected Stream<StorePair> stores() {
        return Database.pairs();
    }
}
