package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.planner.session.MigrationWorkload.Attempt;
import org.tarndb.planner.session.MigrationWorkload.Program;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.Database;
import org.tarndb.txn.TestStorage;

/**
 * Tests of power failures during random migrations that move data beside writers. The recovered tables must equal a
 * serial replay of the acknowledged commits, and of at most one commit that the failure interrupted.
 */
@Tag("both-tiers")
class DataMigrationCrashTest {
    private static final Path DIRECTORY = Path.of("/db").toAbsolutePath();
    private static final int CUTS_PER_SCHEDULE = 8;

    @Test
    void recoversEveryAcknowledgedCommit() {
        sweep(Sweep.count(1, 10), Kind.MIXED);
    }

    @Test
    void recoversBackfills() {
        sweep(Sweep.count(1, 6), Kind.BACKFILLS);
    }

    @Test
    void backfillsSurviveFullDisk() {
        sweep(Sweep.count(1, 4), Kind.FULL_DISK);
    }

    @Test
    void recoversPartitions() {
        sweep(Sweep.count(1, 4), Kind.PARTITIONS);
    }

    @Test
    void recoversFallbacks() {
        sweep(Sweep.count(1, 6), Kind.FALLBACKS);
    }

    private enum Kind {
        FALLBACKS,
        MIXED,
        PARTITIONS,
        BACKFILLS,
        /** Backfills on a disk that is full for a few writes, and loses power only at the end. */
        FULL_DISK
    }

    private static void sweep(int schedules, Kind kind) {
        Random random = new Random(Sweep.seed());
        for (int i = 0; i < Integer.getInteger("schedules", schedules); i++) {
            long seed = random.nextLong();
            Run complete = new Run(seed, Integer.MAX_VALUE, kind);
            complete.verify();
            random.longs(CUTS_PER_SCHEDULE, 0, complete.changes).forEach(cut -> new Run(seed, cut, kind).verify());
        }
    }

    /** One schedule, which has a fault at a file change after its setup. */
    private static final class Run {
        private final SimulatedFileSystem files = new SimulatedFileSystem();
        private final List<Attempt> acknowledged = new ArrayList<>();
        /** The positions of the acknowledged commits that were already running when the previous one returned. */
        private final List<Integer> overlapping = new ArrayList<>();

        private final List<Attempt> interrupted = new ArrayList<>();
        private final List<String> log = new ArrayList<>();
        private final MigrationSchedule.Workload workload;
        private final SimulatedFileSystem image;
        private final long changes;

        Run(long seed, long cut, Kind kind) {
            log.add("seed " + seed + ", cut " + cut);
            Random random = new Random(seed);
            workload = switch (kind) {
                case FALLBACKS -> new FallbackWorkload(random, false);
                case MIXED -> new DataMigrationWorkload(random, true, random.nextBoolean());
                case PARTITIONS ->
                    DataMigrationWorkload.ofPartitions(random, DataMigrationWorkload.partitionedSetup(false));
                case BACKFILLS, FULL_DISK -> DataMigrationWorkload.ofBackfills(random);
            };
            try (DeterministicScheduler scheduler = new DeterministicScheduler(seed)) {
                List<Client> clients = new ArrayList<>();
                Call<?> setup = scheduler.actor("setup").submit(() -> {
                    Env env = MigrationSchedule.env(scheduler).withFiles(files);
                    SqlEngine engine = new SqlEngine(
                            Database.open(
                                    DIRECTORY, env, TestStorage.forSeed(seed).optionsWithShadowTables()),
                            () -> {});
                    workload.programs().forEach(program -> clients.add(new Client(engine)));
                    workload.setup().forEach(clients.get(0)::run);
                    clients.get(0).run("SET online_ddl = prefer");
                    clients.get(0).run("SET online_dml = " + workload.onlineDml());
                });
                scheduler.runUntilIdle();
                setup.result();
                long before = files.changes();
                if (kind == Kind.FULL_DISK) {
                    // About a third of the changes are writes.
                    files.fail(Operation.WRITE, "**", cut / 3, 1 + cut % 4, Fault.DISK_FULL);
                    interleave(scheduler, random, clients, Long.MAX_VALUE);
                } else {
                    files.cutPowerAt(before + cut);
                    interleave(scheduler, random, clients, before + cut);
                }
                changes = files.changes() - before;
                image = files.crash(seed + cut);
            }
        }

        private void interleave(DeterministicScheduler scheduler, Random random, List<Client> clients, long cut) {
            List<Program> programs = workload.programs();
            List<Actor> actors = clients.stream()
                    .map(client -> scheduler.actor("c" + clients.indexOf(client)))
                    .toList();
            for (int events = 0; files.changes() < cut && !programs.stream().allMatch(Program::isDone); events++) {
                assertTrue(events < 5000, this::toString);
                int next = random.nextInt(actors.size());
                if (actors.get(next).isIdle() && !programs.get(next).isDone()) {
                    actors.get(next).call(() -> step(programs.get(next), clients.get(next)));
                }
                scheduler.advance(1_000_000); // A cut-over that backs off needs time to pass.
                scheduler.runUntilIdle();
            }
        }

        private void step(Program program, Client client) {
            Attempt attempt = program.next();
            int earlier = acknowledged.size();
            program.step(sql -> {
                String outcome = client.outcome(sql);
                log.add(Thread.currentThread().getName() + ": " + sql + " -> " + outcome);
                if ((sql.equals("COMMIT") || !program.currentUnit().inBlock())
                        && outcome.equals(Client.ERROR + ErrorCode.OUTCOME_UNKNOWN.sqlState())) {
                    interrupted.add(attempt);
                }
                return outcome;
            });
            if (attempt.ended && attempt.failure.isEmpty()) {
                if (acknowledged.size() > earlier) {
                    overlapping.add(acknowledged.size());
                }
                acknowledged.add(attempt);
            }
        }

        /** A commit releases its locks before its sync, so a transaction that has waited for it can return first. */
        private Stream<List<Attempt>> commitOrders() {
            return Stream.concat(Stream.of(acknowledged), overlapping.stream().map(position -> {
                List<Attempt> swapped = new ArrayList<>(acknowledged);
                Collections.swap(swapped, position - 1, position);
                return swapped;
            }));
        }

        /** Returns the contents that an order of the commits allows, or nothing if one of them fails in that order. */
        private List<List<String>> replay(List<Attempt> order) {
            List<List<String>> expected = new ArrayList<>();
            try (InMemoryDatabase db = new InMemoryDatabase();
                    Client serial = db.connect()) {
                workload.setup().forEach(serial::run);
                for (Attempt commit : order) {
                    if (!replay(serial, commit)) {
                        return List.of();
                    }
                    serial.run("COMMIT");
                }
                expected.add(rowsOf(serial));
                for (Attempt commit : interrupted) {
                    if (!replay(serial, commit)) {
                        return List.of();
                    }
                    expected.add(rowsOf(serial));
                    serial.run("ROLLBACK");
                }
            }
            return expected;
        }

        /** Omits the positions of the sequences, which skip their reserved values after a crash. */
        private List<String> rowsOf(Client client) {
            return workload.contents(client::outcome).stream()
                    .filter(line -> !line.startsWith("dense"))
                    .toList();
        }

        void verify() {
            SequenceCrashTest.withDatabase(image, client -> {
                List<String> recovered = rowsOf(client);
                assertTrue(
                        commitOrders().anyMatch(order -> replay(order).contains(recovered)),
                        () -> this + "\n" + recovered + "\nis not in\n" + replay(acknowledged));
                // A sequence that is behind would repeat a key, and a remaining job would reject the DDL.
                client.run("INSERT INTO orders (id) SELECT -n FROM generate_series(1, 20) n");
                for (String table : MigrationSchedule.tables(client::outcome)) {
                    assertEquals("0", client.outcome("ALTER TABLE " + table + " ADD CHECK (true)"), this::toString);
                }
                MigrationSchedule.assertConsistent(client);
                assertEquals(
                        List.of(),
                        client.session()
                                .engine()
                                .database()
                                .confirmedVersion()
                                .catalog()
                                .backfillShadows());
            });
        }

        private static boolean replay(Client serial, Attempt commit) {
            serial.run("BEGIN");
            return commit.statements.stream()
                    .noneMatch(sql -> serial.outcome(sql).startsWith(Client.ERROR));
        }

        @Override
        public String toString() {
            return String.join("\n", log);
        }
    }
}
