package org.tarndb.snapshots.s3;

import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.tarndb.snapshots.testkit.AdoptionSuite;
import org.tarndb.snapshots.testkit.CrashSuite;
import org.tarndb.snapshots.testkit.FailureTableSuite;
import org.tarndb.snapshots.testkit.ProtocolScenarioSuite;
import org.tarndb.snapshots.testkit.StorePair;
import org.tarndb.snapshots.testkit.TableLifecycleSuite;

/** Runs the manifest protocol suites with S3 as the object store. */
@Tag("both-tiers")
class S3ProtocolTest {
    @Nested
    @Tag("slow")
    class Adoption extends AdoptionSuite {
        @Override
        protected Stream<StorePair> stores() {
            return Stream.of(S3Server.pair());
        }
    }

    @Nested
    @Tag("slow")
    class Crash extends CrashSuite {
        @Override
        protected Stream<StorePair> stores() {
            return Stream.of(S3Server.pair());
        }
    }

    @Nested
    class FailureTable extends FailureTableSuite {
        @Override
        protected Stream<StorePair> stores() {
            return Stream.of(S3Server.pair());
        }
    }

    @Nested
    class ProtocolScenario extends ProtocolScenarioSuite {
        @Override
        protected Stream<StorePair> stores() {
            return Stream.of(S3Server.pair());
        }
    }

    @Nested
    @Tag("slow")
    class TableLifecycle extends TableLifecycleSuite {
        @Override
        protected Stream<StorePair> stores() {
            return Stream.of(S3Server.pair());
        }
    }
}
