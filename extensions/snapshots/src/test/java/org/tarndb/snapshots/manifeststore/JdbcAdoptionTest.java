package org.tarndb.snapshots.manifeststore;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.tarndb.snapshots.testkit.AdoptionSuite;
import org.tarndb.snapshots.testkit.StorePair;

@Tag("both-tiers")
class JdbcAdoptionTest extends AdoptionSuite {
    @Override
    protected Stream<StorePair> stores() {
        return Database.pairs();
    }
}
