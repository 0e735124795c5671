package org.tarndb.snapshots.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.manifest.ManifestNaming;
import org.tarndb.snapshots.manifest.ManifestRow;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.testkit.DeterministicScheduler;

/**
 * A fixture with two initially empty tables, "a" and "b", in one pair of stores. Each manifest lists one ID per commit,
 * which exposes lost or duplicated commits. Helper methods refer to table "a" and bypass the protocol.
 */
public final class ProtocolFixture implements AutoCloseable {
    private static final AtomicLong COUNTER = new AtomicLong();

    private final ManifestNaming naming;
    private final DeterministicScheduler scheduler = new DeterministicScheduler(1);
    private final ObjectStore objects;
    private final ExternalManifestStore rows;
    private final String prefix = "fixture" + COUNTER.incrementAndGet() + "/";
    private final Env env;

    ProtocolFixture(StorePair stores, ManifestNaming naming) {
        this.naming = naming;
        this.objects = stores.objects().open(scheduler);
        this.rows = stores.rows().get();
        Random random = new Random(COUNTER.get());
        this.env = new Env(FileSystem.local(), scheduler, scheduler, scheduler, random::nextLong);
    }

    /** Creates a process on the virtual clock, initially without faults. */
    public TestProcess process(String name) {
        return new TestProcess(this, name, env);
    }

    /** Creates a process on the real clock, for multithreaded tests. */
    public TestProcess realProcess(String name) {
        return new TestProcess(this, name, Env.system());
    }

    public ManifestNaming naming() {
        return naming;
    }

    public DeterministicScheduler scheduler() {
        return scheduler;
    }

    /** Returns the object store without fault injection. */
    public ObjectStore objects() {
        return objects;
    }

    /** Returns the manifest store without fault injection. */
    public ExternalManifestStore rows() {
        return rows;
    }

    String prefix(String table) {
        return prefix + table + "/";
    }

    public String base(String table) {
        return objects.uriOf(prefix + table) + "/";
    }

    /** Converts a table-relative path to an object key. */
    public String key(String path) {
        return prefix("a") + path;
    }

    /** Returns the key of a version's final manifest. */
    public String finalKey(long version) {
        return key(naming.finalPath(version));
    }

    public Optional<ManifestRow> row(long version) throws IOException {
        return rows.get(base("a"), version);
    }

    /** Returns the IDs in a version's final manifest. */
    public List<String> finalIds(long version) throws IOException {
        return ids(objects.get(finalKey(version)));
    }

    public boolean isFinal(long version) throws IOException {
        return objects.head(finalKey(version)).isPresent();
    }

    /** Returns the existing staging paths. */
    public List<String> staging() throws IOException {
        List<String> found = new ArrayList<>();
        for (String path : paths()) {
            if (naming.stagedVersionOf(path).isPresent()) {
                found.add(path);
            }
        }
        return found;
    }

    /** Returns the latest version visible in a directory listing, or 0 if there is none. */
    public long latestFinal() throws IOException {
        return paths().stream()
                .map(naming::versionOf)
                .filter(OptionalLong::isPresent)
                .mapToLong(OptionalLong::getAsLong)
                .max()
                .orElse(0);
    }

    /** Writes versions directly, as a tool without a manifest store would. */
    public void putObjects(int versions) throws IOException {
        List<String> ids = new ArrayList<>();
        for (int version = 1; version <= versions; version++) {
            ids.add("v" + version);
            objects.put(finalKey(version), manifest(ids));
        }
    }

    /** Returns all table-relative paths in sorted order. */
    public List<String> paths() throws IOException {
        List<String> found = new ArrayList<>();
        for (ObjectInfo object : objects.list(prefix("a"))) {
            found.add(object.key().substring(prefix("a").length()));
        }
        found.sort(null);
        return found;
    }

    public static byte[] manifest(List<String> ids) {
        return String.join("\n", ids).getBytes(UTF_8);
    }

    public static List<String> ids(byte[] manifest) {
        return List.of(new String(manifest, UTF_8).split("\n"));
    }

    @Override
    public void close() {
        scheduler.close();
        rows.close();
        objects.close();
    }
}
