package org.tarndb.snapshots.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.manifest.CommitLoop;
import org.tarndb.snapshots.manifest.ExternalManifestLog;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.manifest.Manifest;
import org.tarndb.snapshots.manifest.ManifestDraft;
import org.tarndb.snapshots.manifest.ManifestLocation;
import org.tarndb.snapshots.manifest.ManifestLog;
import org.tarndb.snapshots.manifest.ManifestTable;
import org.tarndb.snapshots.manifest.OutcomeVerifier;
import org.tarndb.snapshots.manifest.ProtocolListener;
import org.tarndb.snapshots.manifest.PutResult;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;

/** A simulated process that reads and commits with its own injected faults. Not thread-safe. */
public final class TestProcess {
    private final ProtocolFixture fixture;
    private final String name;
    private final Env env;
    private final ScriptedFaults faults = new ScriptedFaults();
    private final List<ProtocolListener.Step> warnings = new ArrayList<>();
    private final ManifestLog log;
    private final CommitLoop loop;

    TestProcess(ProtocolFixture fixture, String name, Env env) {
        this(fixture, name, env, null);
    }

    /** Creates a process. {@code decorator} decorates the manifest store; null applies this process's faults. */
    TestProcess(
            ProtocolFixture fixture, String name, Env env, @Nullable UnaryOperator<ExternalManifestStore> decorator) {
        this.fixture = fixture;
        this.name = name;
        this.env = env;
        this.log = new ExternalManifestLog(
                decorator == null ? new FaultyManifestStore(fixture.rows(), faults) : decorator.apply(fixture.rows()),
                env.entropy(),
                (table, version, step, cause) -> warnings.add(step));
        this.loop = new CommitLoop(log, env, CommitLoop.Limits.DEFAULT);
    }

    public ScriptedFaults faults() {
        return faults;
    }

    /** Returns the steps for which the protocol reported warnings. */
    public List<ProtocolListener.Step> warnings() {
        return warnings;
    }

    public ManifestLog log() {
        return log;
    }

    public CommitLoop loop() {
        return loop;
    }

    public Env env() {
        return env;
    }

    public ManifestTable table() {
        return table("a");
    }

    public ManifestTable table(String table) {
        return new ManifestTable(
                fixture.base(table),
                new FaultyObjectStore(fixture.objects(), faults),
                fixture.prefix(table),
                fixture.naming());
    }

    /** Commits a version of table "a" that appends an ID to its history. */
    public ManifestLocation append(String id) {
        return append(id, new Cancellation());
    }

    public ManifestLocation append(String id, Cancellation cancellation) {
        return loop.commit(List.of(table()), latest -> withId(latest, id), cancellation)
                .get(0);
    }

    /** Atomically appends an ID to both tables. */
    public List<ManifestLocation> appendToBoth(String id) {
        List<ManifestTable> both = List.of(table("a"), table("b"));
        return loop.commit(both, latest -> withId(latest, id), new Cancellation());
    }

    private static List<byte[]> withId(List<Optional<Manifest>> latest, String id) {
        List<byte[]> manifests = new ArrayList<>();
        for (Optional<Manifest> current : latest) {
            List<String> ids = new ArrayList<>(current.map(manifest -> ProtocolFixture.ids(manifest.content()))
                    .orElse(List.of()));
            ids.add(id);
            manifests.add(ProtocolFixture.manifest(ids));
        }
        return manifests;
    }

    /** Returns the draft that {@link #append} would commit now. */
    public ManifestDraft draft(String id) {
        Optional<Manifest> latest = log.getLatestManifestLocation(table()).map(location -> log.read(table(), location));
        return ManifestDraft.next(
                table(),
                latest.map(Manifest::location).orElse(null),
                withId(List.of(latest), id).get(0));
    }

    /** Makes one commit attempt without verifying its outcome. */
    public PutResult put(ManifestDraft draft) {
        return log.put(List.of(draft), new Cancellation());
    }

    public PutResult verify(ManifestDraft draft, PutResult.Undecided undecided) {
        return new OutcomeVerifier(log, env).verify(List.of(draft), undecided);
    }

    /** Reads the history of table "a", which is empty if the table does not exist. */
    public List<String> ids() {
        return log.getLatestManifestLocation(table())
                .map(location -> ProtocolFixture.ids(log.read(table(), location).content()))
                .orElse(List.of());
    }

    /** Reads the latest version of table "a", or 0 if it has none. */
    public long latest() {
        return log.getLatestManifestLocation(table())
                .map(ManifestLocation::version)
                .orElse(0L);
    }

    @Override
    public String toString() {
        return name;
    }
}
