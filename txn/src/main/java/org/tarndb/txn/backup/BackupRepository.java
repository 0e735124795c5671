package org.tarndb.txn.backup;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.checkpoint.KeyFile;
import org.tarndb.storage.checkpoint.Lineage;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.UserPath;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.format.FileSection;
import org.tarndb.storage.format.SectionType;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.commit.LogPosition;
import org.tarndb.txn.recovery.FormatUpgrade;

/** The layout, the lock and the retention of a repository of backups and archive files. Not thread-safe. */
final class BackupRepository implements AutoCloseable {
    static final String RUNS = "runs";
    static final String ARCHIVE = "archive";

    private static final String OWNER = "owner";
    private static final String BACKUPS = "backups";
    private static final String NODES = "nodes";
    private static final String STAMPS = "stamps";
    private static final String UNGUARDED = "unguarded";
    private static final String EPOCHS = "epochs";
    private static final String ARCHIVED = "archived";
    private static final String LOCKS = "locks";
    private static final String ENCRYPTION = "encryption";
    private static final String KEY_FILE = ENCRYPTION + "/tarn.key";
    private static final SectionType DESCRIPTOR = new SectionType("TARN-BAK", 1, "backup descriptor");
    private static final Pattern BACKUP_NAME =
            Pattern.compile("(\\d{10,18})-(\\d{1,18})-" + CommitPoint.NAME + "\\.backup");
    private static final Pattern POINT_NAME = Pattern.compile(CommitPoint.NAME);
    private static final Pattern RUN_NAME = Pattern.compile("[0-9a-f-]+\\.run");
    private static final Duration LEASE = Duration.ofMinutes(20);
    private static final Duration RENEWAL = Duration.ofMinutes(1);

    /**
     * The content of a backup.
     *
     * @param ownerId the ID of the database, which its archive files also have
     * @param runNames the name of each run's copy, by run number
     * @param manifest a reader that is positioned at the checkpoint
     */
    record Descriptor(BackupInfo info, UUID ownerId, Map<Long, String> runNames, ByteReader manifest) {}

    final Env env;
    final String address;
    final BackupStore store;
    private final BackupLocation location;
    private final ExternalAccess access;
    private final Cancellation cancellation;
    /** The keys of the backups and archive files, or null. Those of the database, until {@link #unlock}. */
    private @Nullable Encryption encryption;

    private byte @Nullable [] storedKeys;
    private @Nullable String lockKey;
    private Instant renewed = Instant.EPOCH;

    /** Opens a repository without accessing it. Throws INSUFFICIENT_PRIVILEGE or INVALID_PARAMETER_VALUE. */
    BackupRepository(Env env, BackupLocation location, ExternalAccess access, Cancellation cancellation) {
        BackupLocation authorized = location.authorize(access, env.files());
        this.env = env;
        this.address = authorized.address();
        this.store = authorized.open(access, env.plain(), cancellation); // Files are copied as they are stored.
        this.encryption = env.files().encryption();
        this.location = authorized;
        this.access = access;
        this.cancellation = cancellation;
    }

    /** Returns whether a location denotes this repository, even if another policy does not allow it. */
    boolean isAt(BackupLocation other) {
        return canonical(other.address()).equals(canonical(address));
    }

    private static String canonical(String address) {
        return UserPath.hasScheme(address)
                ? address.replaceFirst("/+$", "")
                : Objects.requireNonNullElse(UserPath.resolveLinks(Path.of(address)), Path.of(address))
                        .toString();
    }

    /** Returns the OIDs of the server's other databases that have a repository within this one. */
    List<String> databases() {
        return completed(DatabaseFiles.DATABASES_NAME).stream()
                .filter(name -> name.matches("\\d{1,18}"))
                .toList();
    }

    /** Opens the repository of another database of the server, which has the same keys. */
    BackupRepository openDatabase(String oid) {
        BackupRepository other = new BackupRepository(env, location.ofDatabase(oid), access, cancellation);
        other.encryption = encryption;
        return other;
    }

    /**
     * Prepares to read the repository of any database with this database's key.
     *
     * @param plain whether the repository must be unencrypted although this database has a key
     * @throws TarnException INVALID_ENCRYPTION_KEY
     */
    void unlock(UUID databaseId, boolean plain) {
        String subject = "backup location \"" + address + "\"";
        Encryption own = encryption;
        if (own != null && !plain && owners().equals(Set.of(databaseId.toString()))) {
            return; // The repository may still have the keys from before a change of the secret.
        }
        if (completed(ENCRYPTION).isEmpty()) {
            // An empty location keeps the keys, because an untrusted store may list a forged, plain backup later.
            if (plain) {
                encryption = null;
            } else if (own != null && !backups().isEmpty()) {
                throw Encryption.notEncrypted(subject);
            }
        } else if (plain) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, subject + " is already encrypted");
        } else {
            encryption =
                    Encryption.unwrap(readKeys(), own == null ? null : own.key(), subject, env.entropy(), keys -> {});
        }
    }

    /** Throws FILE_CORRUPTED unless another database with the current key could read the repository. */
    void checkKeys() {
        Encryption used = encryption;
        if (used != null && !used.isStoredIn(readKeys())) {
            throw FileErrors.corrupted("file \"" + KEY_FILE
                    + "\" is from before a key change, from a node with another key, or from another"
                    + " database; the next backup replaces it");
        }
    }

    /** Returns the wrapped keys of an encrypted repository. Throws FILE_CORRUPTED. */
    private byte[] readKeys() {
        return KeyFile.decode(Path.of(KEY_FILE), readAll(KEY_FILE));
    }

    boolean isEncrypted() {
        return encryption != null;
    }

    /** Returns the name under which a run is stored. An encrypted repository must not reveal checksums. */
    String runName(String identity) {
        return (encryption == null ? identity : encryption.conceal(identity)) + ".run";
    }

    /**
     * Makes a database the owner of an empty location, and records its directory and keys. Throws like {@link
     * #requireAvailable}.
     *
     * @param node the database's archiver, or null if it is in memory
     * @param position the node's position in its cluster, or null for a standalone database
     */
    void claim(UUID databaseId, @Nullable Archiver node, @Nullable LogPosition position) {
        String ownerKey = OWNER + "/" + databaseId;
        boolean isNew = isEmpty();
        if (isNew) {
            store.put(ownerKey, new byte[0]);
        }
        Set<String> owners = owners();
        if (!owners.equals(Set.of(databaseId.toString()))) {
            if (isNew) { // An established owner never withdraws in favor of a late competitor.
                store.delete(ownerKey);
            }
            throw inUse(owners);
        }
        // A copy that is rejected must not have moved the fence.
        boolean isRecorded = node != null && checkDirectory(node, position);
        fence(position);
        if (node != null) {
            UUID nodeId = node.database.databaseId();
            if (!isRecorded) {
                deleteStampsExcept(nodeId, node.lineage::hasIssued);
                completed(UNGUARDED).forEach(name -> store.delete(UNGUARDED + "/" + name));
            } else if (!isGuarded()) {
                lastArchived().ifPresent(last -> store.put(UNGUARDED + "/" + last.name(), new byte[0]));
            }
            if (position != null && node.cluster != null) {
                if (!isRecorded && completed(NODES).isEmpty()) {
                    deleteStampsExcept(position.clusterId(), node.cluster::hasIssued);
                }
                stamp(position.clusterId(), node.cluster, node.cluster::hasIssued, this::otherCluster);
            }
            stamp(nodeId, node.lineage, node.lineage::hasIssued, () -> otherCopy(node));
            if (!isRecorded) {
                store.put(nodeKey(node), realPath(node).getBytes(StandardCharsets.UTF_8));
            }
        }
        byte[] keys = encryption == null ? null : encryption.wrappedKeys();
        if (keys != null && !Arrays.equals(keys, storedKeys)) {
            byte[] content = KeyFile.encode(keys);
            if (completed(ENCRYPTION).isEmpty() || !Arrays.equals(content, readAll(KEY_FILE))) {
                // The previous key must not remain in the repository of an idle or dropped database.
                for (String oid : databases()) {
                    try (BackupRepository other = openDatabase(oid)) {
                        if (!other.completed(ENCRYPTION).isEmpty()) {
                            other.store.put(KEY_FILE, content);
                        }
                    }
                }
                store.put(KEY_FILE, content);
            }
            storedKeys = keys;
        }
    }

    /**
     * Replaces the stamp of a node or a cluster. If two clones do so at once, at least one sees the other's stamp and
     * withdraws.
     */
    private void stamp(UUID issuer, Lineage lineage, Predicate<String> isOwn, Supplier<TarnException> otherwise) {
        String own = lineage.issue();
        if (own.isEmpty()) {
            return;
        }
        store.put(stampKey(issuer, own), new byte[0]);
        List<String> stamps = stampsOf(issuer);
        if (!stamps.stream().allMatch(isOwn)) {
            store.delete(stampKey(issuer, own));
            throw otherwise.get();
        }
        stamps.stream()
                .filter(stamp -> Lineage.numberOf(stamp) < Lineage.numberOf(own))
                .forEach(stamp -> store.delete(stampKey(issuer, stamp)));
    }

    private void deleteStampsExcept(UUID issuer, Predicate<String> isOwn) {
        stampsOf(issuer).stream().filter(isOwn.negate()).forEach(stamp -> store.delete(stampKey(issuer, stamp)));
    }

    /** Returns whether a cluster has left a stamp that names a commit after a CSN. */
    boolean hasStampAfter(UUID clusterId, long csn) {
        return stampsOf(clusterId).stream().anyMatch(stamp -> Lineage.numberOf(stamp) > csn);
    }

    /** Returns false if only releases without stamps have written here, and no cluster. */
    private boolean isGuarded() {
        return !completed(STAMPS).isEmpty() || !completed(EPOCHS).isEmpty();
    }

    /** Returns the commit after which no copy of the owner can have uploaded records, or null if there is none. */
    @Nullable
    CommitPoint guardedSince() {
        return isGuarded() ? pointsIn(UNGUARDED).max(Comparator.naturalOrder()).orElse(new CommitPoint(0, 0)) : null;
    }

    private List<String> stampsOf(UUID issuer) {
        return stampsOf(issuer.toString());
    }

    private List<String> stampsOf(String issuer) {
        String prefix = issuer + ".";
        return completed(STAMPS).stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .toList();
    }

    private static String stampKey(UUID issuer, String stamp) {
        return STAMPS + "/" + issuer + "." + stamp;
    }

    private static String nodeKey(Archiver node) {
        return NODES + "/" + node.database.databaseId();
    }

    private TarnException otherCopy(Archiver node) {
        return new TarnException(
                        ErrorCode.BACKUP_TARGET_NOT_EMPTY,
                        "backup location \"" + address + "\" belongs to another copy of this database")
                .withHint("Specify a new location. If this copy replaces the original, delete \"" + nodeKey(node)
                        + "\" in the backup location.");
    }

    private TarnException otherCluster() {
        return new TarnException(
                        ErrorCode.BACKUP_TARGET_NOT_EMPTY,
                        "backup location \"" + address + "\" belongs to another copy of this cluster")
                .withDetail("This error also occurs until the node has caught up with the leader, after a recovery that"
                        + " lost commits, and in a founded, recovered or upgraded cluster until a node that has written"
                        + " there before does so again.")
                .withHint("Specify a new location. If this cluster replaces the original, delete \"" + NODES
                        + "\" in the backup location.");
    }

    /**
     * Admits only the cluster with the highest base epoch, because a recovered cluster has the database ID of the old
     * one. Of two recoveries with the same epoch, only one keeps access.
     */
    private void fence(@Nullable LogPosition position) {
        String epoch = String.format(Locale.ROOT, "%019d-", position == null ? 0 : position.baseEpoch());
        String own = position == null ? "" : epoch + position.clusterId();
        String newest = newestEpoch();
        if (newest.equals(own)) {
            return;
        }
        if (newest.compareTo(epoch) > 0) {
            throw new TarnException(
                            ErrorCode.BACKUP_TARGET_NOT_EMPTY,
                            "backup location \"" + address + "\" belongs to another cluster")
                    .withDetail("That cluster was founded or recovered from this database.")
                    .withHint("Specify a new location. If that cluster no longer exists, delete \"" + EPOCHS
                            + "\" in the backup location.");
        }
        store.put(EPOCHS + "/" + own, new byte[0]);
    }

    private String newestEpoch() {
        return completed(EPOCHS).stream().max(Comparator.naturalOrder()).orElse("");
    }

    private List<String> stampsOfAdmittedCluster() {
        String name = newestEpoch();
        return stampsOf(name.substring(name.indexOf('-') + 1));
    }

    /** Throws BACKUP_TARGET_NOT_EMPTY unless the location is empty or belongs to this database. Writes nothing. */
    void requireAvailable(UUID databaseId, Archiver node, @Nullable LogPosition position) {
        if (!isEmpty()) {
            Set<String> owners = owners();
            if (!owners.equals(Set.of(databaseId.toString()))) {
                throw inUse(owners);
            }
            checkDirectory(node, position);
        }
    }

    boolean isEmpty() {
        return owners().isEmpty() && Set.of(OWNER).containsAll(store.list("").keySet());
    }

    private TarnException inUse(Set<String> owners) {
        return new TarnException(
                        ErrorCode.BACKUP_TARGET_NOT_EMPTY,
                        "backup location \"" + address + "\" "
                                + (owners.isEmpty() ? "is not empty" : "belongs to another database"))
                .withHint("Specify a new location. A restored database cannot use that of its original.");
    }

    /** Rejects a copy of a database's files, which has the same ID. Returns false if no directory is recorded yet. */
    private boolean checkDirectory(Archiver node, @Nullable LogPosition position) {
        Set<String> nodes = completed(NODES);
        UUID nodeId = node.database.databaseId();
        boolean isRecorded = nodes.contains(nodeId.toString());
        if (position != null && node.cluster != null && !nodes.isEmpty()) {
            // Only a node that has written here can show that a cluster without stamps continues the database, and only
            // if it has the last commit that the previous cluster has stamped.
            List<String> stamps = stampsOf(position.clusterId());
            List<String> previous = stamps.isEmpty() ? stampsOfAdmittedCluster() : stamps;
            if ((stamps.isEmpty() && !isRecorded) || !previous.stream().allMatch(node.cluster::hasIssued)) {
                throw otherCluster();
            }
        }
        if (!isRecorded) {
            return false;
        }
        String key = nodeKey(node);
        String recorded = new String(readAll(key), StandardCharsets.UTF_8);
        if (!recorded.equals(realPath(node))) {
            throw new TarnException(
                            ErrorCode.BACKUP_TARGET_NOT_EMPTY,
                            "backup location \"" + address + "\" belongs to the database in \"" + recorded + "\"")
                    .withDetail("The database in \"" + realPath(node) + "\" was copied or moved from there.")
                    .withHint("If it was moved, delete \"" + key + "\" in the backup location.");
        }
        if (isGuarded()
                ? !stampsOf(nodeId).stream().allMatch(node.lineage::hasIssued)
                : !lastCommit().stream().allMatch(node::mayHave)) {
            throw otherCopy(node);
        }
        return true;
    }

    /** Returns the latest commit in the archive or a backup. */
    private Optional<CommitPoint> lastCommit() {
        return Stream.concat(lastArchived().stream(), backups().stream().map(BackupInfo::point))
                .max(Comparator.naturalOrder());
    }

    private static String realPath(Archiver node) {
        Path directory = node.database.directory();
        return Objects.requireNonNullElse(UserPath.resolveLinks(directory), directory)
                .toString();
    }

    /**
     * Returns the directory of a database on this machine that has failed to upload its records to this archive. Such a
     * database has no way to say so in the repository.
     */
    Optional<String> stoppedDatabase() {
        return lastArchived().isEmpty()
                ? Optional.empty()
                : completed(NODES).stream()
                        .map(node -> new String(readAll(NODES + "/" + node), StandardCharsets.UTF_8))
                        .filter(this::hasStopped)
                        .findFirst();
    }

    private boolean hasStopped(String directory) {
        try {
            // A repository must not be able to direct this process to a network share.
            return directory.matches("(/|[A-Za-z]:\\\\)[^/\\\\].*")
                    && env.files().exists(Archiver.stoppedMarker(Path.of(directory)));
        } catch (TarnException | InvalidPathException e) {
            return false;
        }
    }

    private Set<String> owners() {
        return completed(OWNER);
    }

    private Set<String> completed(String folder) {
        Set<String> names = new TreeSet<>(store.list(folder).keySet());
        names.removeIf(name -> name.endsWith(DirectoryStore.TEMPORARY_SUFFIX) || name.startsWith("."));
        return names;
    }

    /** Excludes the backups of other nodes until {@link #close}. Throws BACKUP_IN_PROGRESS. */
    void lock(UUID nodeId) {
        lockKey = LOCKS + "/" + nodeId;
        acquireLock();
    }

    private void acquireLock() {
        putLock();
        for (String holder : completed(LOCKS)) {
            Instant expiry = (LOCKS + "/" + holder).equals(lockKey) ? Instant.MIN : expiryOf(holder);
            if (expiry.isAfter(renewed)) {
                throw new TarnException(
                                ErrorCode.BACKUP_IN_PROGRESS, "another node is writing a backup to \"" + address + "\"")
                        .withDetail("If that node has crashed, its lock expires at " + expiry + ".");
            }
        }
    }

    private Instant expiryOf(String holder) {
        try {
            long renewedMillis = new ByteReader(readAll(LOCKS + "/" + holder), "backup lock").getLong();
            return Instant.ofEpochMilli(renewedMillis).plus(LEASE);
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FILE_CORRUPTED) {
                throw e;
            }
            return Instant.MIN; // The lock has just been released.
        }
    }

    private void putLock() {
        renewed = env.clock().now();
        store.put(
                Objects.requireNonNull(lockKey),
                new ByteWriter().putLong(renewed.toEpochMilli()).toBytes());
    }

    /** Renews the lock if that is due. Returns false if it is too late, because the lock may expire first. */
    boolean renewLock() {
        Duration age = Duration.between(renewed, env.clock().now());
        if (age.compareTo(LEASE.dividedBy(2)) > 0) {
            return false;
        }
        if (age.compareTo(RENEWAL) > 0) {
            putLock();
        }
        return true;
    }

    /**
     * Runs an action that adds runs, and repeats it until the lock was held throughout. Copying one large run can
     * outlast the lease, after which another node may have deleted runs. Throws BACKUP_IN_PROGRESS.
     */
    void repeatUntilLocked(Runnable action) {
        action.run();
        while (!renewLock()) {
            acquireLock();
            action.run();
        }
    }

    private void requireLock() {
        if (!renewLock()) {
            throw new TarnException(
                            ErrorCode.BACKUP_IN_PROGRESS, "lock on backup location \"" + address + "\" has expired")
                    .withHint("Repeat the backup. It reuses the files that were copied.");
        }
    }

    /** Returns the backups, oldest first, without their sizes. */
    List<BackupInfo> backups() {
        return store.list(BACKUPS).keySet().stream()
                .map(BACKUP_NAME::matcher)
                .filter(Matcher::matches)
                .map(name -> new BackupInfo(
                        Long.parseLong(name.group(1)),
                        Long.parseLong(name.group(2)),
                        CommitPoint.parse(name, 3),
                        -1,
                        -1))
                .sorted(Comparator.comparingLong(BackupInfo::id))
                .toList();
    }

    /** Behaves like {@link #backups}, but throws BACKUP_NOT_FOUND if there are none. */
    List<BackupInfo> requireBackups() {
        List<BackupInfo> backups = backups();
        if (backups.isEmpty()) {
            throw new TarnException(ErrorCode.BACKUP_NOT_FOUND, "no backup exists in \"" + address + "\"");
        }
        return backups;
    }

    private static String keyOf(BackupInfo backup) {
        return String.format(
                Locale.ROOT,
                "%s/%010d-%d-%s.backup",
                BACKUPS,
                backup.id(),
                backup.createdMicros(),
                backup.point().name());
    }

    /** Commits a backup whose runs have been stored. */
    void putDescriptor(BackupInfo backup, UUID ownerId, Map<Long, String> runNames, byte[] manifest) {
        ByteWriter out = new ByteWriter().putVarint(backup.sizeBytes()).putVarint(backup.copiedBytes());
        out.putLong(ownerId.getMostSignificantBits()).putLong(ownerId.getLeastSignificantBits());
        out.putVarint(runNames.size());
        runNames.forEach((number, name) -> out.putVarint(number).putString(name));
        out.putRaw(manifest);
        requireLock();
        String key = keyOf(backup);
        byte[] body = encryption == null ? out.toBytes() : encryption.seal(key, out.toBytes());
        store.put(key, FileSection.encode(DESCRIPTOR, body));
    }

    /** Reads a descriptor. Throws FILE_CORRUPTED or FILE_FORMAT_UNKNOWN. */
    Descriptor read(BackupInfo backup) {
        String key = keyOf(backup);
        byte[] body = FileSection.decode(DESCRIPTOR, Path.of(key), readAll(key));
        FormatUpgrade upgrade = encryption == null ? FormatUpgrade.find() : null;
        if (upgrade != null) {
            body = upgrade.descriptor(body, backup.point().csn(), backup.point().micros(), this::recordedOwner);
        }
        ByteReader in = new ByteReader(encryption == null ? body : encryption.open(key, body), key);
        BackupInfo info =
                new BackupInfo(backup.id(), backup.createdMicros(), backup.point(), in.getVarint(), in.getVarint());
        UUID ownerId = new UUID(in.getLong(), in.getLong());
        Map<Long, String> runNames = new HashMap<>();
        for (int i = in.getCount(); i > 0; i--) {
            runNames.put(in.getVarint(), in.getString());
        }
        if (!runNames.values().stream().allMatch(RUN_NAME.asMatchPredicate())) {
            throw in.corruptionError("invalid run name");
        }
        return new Descriptor(info, ownerId, runNames, in);
    }

    /** Returns the ID of the database that has claimed the location, or zero if that record is lost. */
    private UUID recordedOwner() {
        return owners().stream()
                .filter(name -> name.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){4}\\p{XDigit}{8}"))
                .map(UUID::fromString)
                .findFirst()
                .orElse(new UUID(0, 0));
    }

    private byte[] readAll(String key) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        store.read(key, content::writeBytes);
        return content.toByteArray();
    }

    /**
     * Copies an object to a new file, and returns the file system that can read it. The file keeps the repository's
     * encryption if there is one, and otherwise gets that of {@code files}.
     */
    FileSystem download(String key, FileSystem files, Path file, boolean force) {
        DirectoryStore.writeFile(
                encryption == null ? files : files.plain(), file, force, pieces -> store.read(key, pieces));
        return encryption == null ? files : encryption.protect(files);
    }

    /** Returns the archive files. */
    List<ArchiveFile> archiveFiles() {
        return completed(ARCHIVE).stream()
                .flatMap(name -> ArchiveFile.parse(name).stream())
                .toList();
    }

    /** Records that the archive has reached a commit, so that the loss of its newest files can be detected. */
    void markArchived(CommitPoint last) {
        store.put(ARCHIVED + "/" + last.name(), new byte[0]);
        pointsIn(ARCHIVED)
                .filter(point -> point.compareTo(last) < 0)
                .forEach(point -> store.delete(ARCHIVED + "/" + point.name()));
    }

    /** Returns the latest commit that {@link #markArchived} has recorded. */
    Optional<CommitPoint> lastArchived() {
        return pointsIn(ARCHIVED).max(Comparator.naturalOrder());
    }

    private Stream<CommitPoint> pointsIn(String folder) {
        return store.list(folder).keySet().stream()
                .map(POINT_NAME::matcher)
                .filter(Matcher::matches)
                .map(name -> CommitPoint.parse(name, 1));
    }

    /** Returns whether the archive files continue the newest backup up to a CSN, as far as their names show. */
    boolean reaches(long csn) {
        List<BackupInfo> backups = backups();
        long reached = backups.isEmpty()
                ? csn
                : backups.get(backups.size() - 1).point().csn();
        List<ArchiveFile> files = new ArrayList<>(archiveFiles());
        files.sort(Comparator.comparingLong(file -> file.previous().csn()));
        for (ArchiveFile file : files) {
            reached = file.previous().csn() <= reached
                    ? Math.max(reached, file.last().csn())
                    : reached;
        }
        return reached >= csn;
    }

    /** Returns the highest CSN that the archive or a backup has reached. */
    long lastCsn() {
        return Stream.of(
                        pointsIn(ARCHIVED),
                        archiveFiles().stream().map(ArchiveFile::last),
                        backups().stream().map(BackupInfo::point))
                .flatMap(points -> points)
                .mapToLong(CommitPoint::csn)
                .max()
                .orElse(0);
    }

    /** Returns the size of the archive files that end after a commit. */
    long archiveBytesAfter(CommitPoint point) {
        return store.list(ARCHIVE).entrySet().stream()
                .filter(entry -> ArchiveFile.parse(entry.getKey())
                        .filter(file -> file.last().csn() > point.csn())
                        .isPresent())
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /**
     * Deletes the backups outside a policy, and the files that no other backup needs. A backup with a damaged descriptor
     * cannot be restored, so it neither counts nor keeps files. Requires the lock.
     *
     * @param since the start of the period that must remain recoverable, or null
     * @return the oldest retained backup
     */
    BackupInfo expire(int versions, @Nullable Instant since) {
        List<BackupInfo> all = requireBackups();
        List<BackupInfo> backups = all.stream().filter(this::isIntact).toList();
        if (backups.isEmpty()) {
            throw FileErrors.corrupted("all backups in \"" + address + "\" are damaged");
        }
        int first = Math.max(0, backups.size() - versions);
        // Recovery to the start of the period needs the last backup before it.
        while (since != null
                && first > 0
                && DateTimes.toInstant(backups.get(first).createdMicros()).isAfter(since)) {
            first--;
        }
        // A backup of a lagging node or an outdated copy must not displace one with later commits.
        CommitPoint newest = backups.get(backups.size() - 1).point();
        for (int i = first - 1; i >= 0; i--) {
            CommitPoint point = backups.get(i).point();
            if (newest.isWithin(point) && !newest.equals(point)) {
                first = i;
            }
        }
        List<BackupInfo> retained = backups.subList(first, backups.size());
        Set<String> neededRuns = new HashSet<>();
        retained.forEach(backup -> neededRuns.addAll(read(backup).runNames().values()));
        all.subList(0, all.indexOf(retained.get(0))).forEach(backup -> delete(keyOf(backup)));
        deleteIf(BACKUPS, name -> name.endsWith(DirectoryStore.TEMPORARY_SUFFIX));
        deleteIf(ENCRYPTION, name -> name.endsWith(DirectoryStore.TEMPORARY_SUFFIX));
        deleteIf(RUNS, name -> !neededRuns.contains(name));
        Predicate<CommitPoint> isObsolete =
                point -> retained.stream().allMatch(backup -> point.isWithin(backup.point()));
        // The archiver takes no lock, so a temporary file is abandoned only if a later upload covers its commits.
        Optional<CommitPoint> archived = lastArchived();
        Predicate<CommitPoint> isAbandoned =
                isObsolete.and(point -> archived.filter(point::isWithin).isPresent());
        deleteIf(
                ARCHIVE,
                name -> ArchiveFile.parse(name)
                        .map(ArchiveFile::last)
                        .filter(name.endsWith(DirectoryStore.TEMPORARY_SUFFIX) ? isAbandoned : isObsolete)
                        .isPresent());
        // Other nodes write to these folders without the lock, so only puts that a crash has abandoned are deleted.
        deleteIf(LOCKS, name -> (LOCKS + "/" + name).startsWith(lockKey + "."));
        deleteIf(ARCHIVED, name -> {
            Matcher point = POINT_NAME.matcher(name);
            return name.endsWith(DirectoryStore.TEMPORARY_SUFFIX)
                    && point.lookingAt()
                    && isAbandoned.test(CommitPoint.parse(point, 1));
        });
        deleteIf(STAMPS, name -> name.endsWith(DirectoryStore.TEMPORARY_SUFFIX) && isSuperseded(name));
        return retained.get(0);
    }

    /** Returns whether the node that was putting a stamp has put a later one since. */
    private boolean isSuperseded(String temporaryName) {
        String[] put = temporaryName.split("\\.", -1);
        return completed(STAMPS).stream()
                .map(name -> name.split("\\.", -1))
                .anyMatch(stamp -> stamp.length > 1
                        && stamp[0].equals(put[0])
                        && Lineage.numberOf(stamp[1]) > Lineage.numberOf(put[1]));
    }

    /** Deletes the repository of a dropped database. The descriptors go first, so that no backup looks damaged. */
    void deleteAll() {
        for (String folder :
                List.of(BACKUPS, RUNS, ARCHIVE, ARCHIVED, ENCRYPTION, STAMPS, UNGUARDED, NODES, LOCKS, OWNER)) {
            store.list(folder).keySet().forEach(name -> store.delete(folder + "/" + name));
        }
    }

    private boolean isIntact(BackupInfo backup) {
        try {
            read(backup);
            return true;
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FILE_CORRUPTED) {
                throw e;
            }
            return false;
        }
    }

    private void deleteIf(String folder, Predicate<String> names) {
        store.list(folder).keySet().stream().filter(names).forEach(name -> delete(folder + "/" + name));
    }

    private void delete(String key) {
        requireLock();
        store.delete(key);
    }

    /** Releases the lock, if any, and closes the store. */
    @Override
    public void close() {
        try (store) {
            if (lockKey != null) {
                store.delete(lockKey);
            }
        }
    }
}
