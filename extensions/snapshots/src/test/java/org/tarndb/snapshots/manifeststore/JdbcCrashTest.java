package org.tarndb.snapshots.manifeststore;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.tarndb.snapshots.testkit.CrashSuite;
import org.tarndb.snapshots.testkit.StorePair;

@Tag("both-tiers")
class JdbcCrashTest extends CrashSuite {
    @Override
    protected Stream<StorePair> stores() {
        return Database.pairs();
    }
}
