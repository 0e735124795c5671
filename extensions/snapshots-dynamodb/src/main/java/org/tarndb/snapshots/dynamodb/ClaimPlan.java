package org.tarndb.snapshots.dynamodb;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.dynamodb.TransactionRunner.Actions;
import org.tarndb.snapshots.manifest.ManifestClaim;
import org.tarndb.snapshots.manifest.ManifestRow;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/** Validates version claims against the stored rows and builds the transaction that inserts them. Immutable. */
final class ClaimPlan implements TransactionRunner.Plan {
    /** Each table needs three items: the new row, the counter and a check of the latest row. */
    static final int MAX_TABLES = Actions.MAX_ITEMS / 3;

    private static final Comparator<ManifestClaim> BY_VERSION =
            Comparator.comparing(claim -> claim.row().version(), Long::compareUnsigned);

    private final ManifestReader reads;
    private final WriteItemFactory writes;
    /** The claims by location, in ascending version order so that each can follow the previous one. */
    private final TreeMap<String, List<ManifestClaim>> claims = new TreeMap<>();

    /**
     * Creates a plan.
     *
     * @throws IllegalArgumentException if the list is empty or claims a version twice
     */
    ClaimPlan(ManifestReader reads, WriteItemFactory writes, List<ManifestClaim> claims) {
        this.reads = reads;
        this.writes = writes;
        if (claims.isEmpty()) {
            throw new IllegalArgumentException("at least one claim is required");
        }
        for (ManifestClaim claim : claims.stream().sorted(BY_VERSION).toList()) {
            add(claim);
        }
    }

    private void add(ManifestClaim claim) {
        ManifestRow row = claim.row();
        ManifestItems.checkFits(row.base());
        List<ManifestClaim> locationClaims = claims.computeIfAbsent(row.base(), base -> new ArrayList<>());
        if (locationClaims.stream().anyMatch(other -> other.row().version() == row.version())) {
            throw new IllegalArgumentException(
                    "duplicate claim for " + DynamoDbFailures.version(row.base(), row.version()));
        }
        locationClaims.add(claim);
    }

    @Override
    public Optional<Actions> build() throws IOException {
        List<TransactWriteItem> rows = new ArrayList<>();
        List<TransactWriteItem> guards = new ArrayList<>();
        for (List<ManifestClaim> locationClaims : claims.values()) {
            if (!validate(locationClaims, guards)) {
                return Optional.empty();
            }
            locationClaims.forEach(claim -> rows.add(writes.add(claim.row())));
        }
        Actions actions = new Actions(rows, guards);
        if (actions.all().size() > Actions.MAX_ITEMS) {
            throw new IOException("cannot write " + rows.size() + " rows in one DynamoDB transaction; the limit is "
                    + MAX_TABLES + " tables");
        }
        return Optional.of(actions);
    }

    /** Validates the claims of one location, and adds guards that fail if the rows it read have changed. */
    private boolean validate(List<ManifestClaim> locationClaims, List<TransactWriteItem> guards) throws IOException {
        String base = locationClaims.get(0).row().base();
        guards.add(writes.increment(reads.counter(base)));
        if (locationClaims.stream().noneMatch(ManifestClaim::followsLatest)) {
            return true;
        }
        ManifestRow stored = reads.latest(base).orElse(null);
        if (stored != null) {
            // A query can observe a partly applied transaction: the new counter but not yet the new rows.
            guards.add(writes.check(stored));
        }
        ManifestRow latest = stored;
        for (ManifestClaim claim : locationClaims) {
            if (!isValid(claim, latest)) {
                return false;
            }
            if (claim.row().version() > versionOf(latest)) { // Detached versions are negative.
                latest = claim.row();
            }
        }
        return true;
    }

    private static boolean isValid(ManifestClaim claim, @Nullable ManifestRow latest) {
        ManifestRow row = claim.row();
        if (!claim.followsLatest()) {
            return row.version() != versionOf(latest);
        }
        return versionOf(latest) == row.version() - 1
                && hashesCompatible(latest == null ? null : latest.sha256(), claim.predecessorSha256());
    }

    private static long versionOf(@Nullable ManifestRow latest) {
        return latest == null ? 0 : latest.version();
    }

    private static boolean hashesCompatible(@Nullable String recorded, @Nullable String expected) {
        return recorded == null || expected == null || recorded.equals(expected);
    }
}
