package org.tarndb.snapshots.manifeststore;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.manifest.ManifestClaim;
import org.tarndb.snapshots.manifest.ManifestRow;

/** A transaction body that checks claims and inserts their rows. The bases must already be locked. */
final class Claims implements SqlWork<Boolean> {
    /** Orders by ascending version so that a claim can follow another in the same batch. */
    private static final Comparator<ManifestRow> ORDER =
            Comparator.comparing(ManifestRow::base).thenComparing(ManifestRow::version, Long::compareUnsigned);

    private final ManifestSql table;
    private final List<ManifestClaim> claims;

    Claims(ManifestSql table, List<ManifestClaim> claims) {
        this.table = table;
        this.claims = claims.stream()
                .sorted(Comparator.comparing(ManifestClaim::row, ORDER))
                .toList();
        if (claims.isEmpty()) {
            throw new IllegalArgumentException("at least one claim is required");
        }
        for (int i = 1; i < claims.size(); i++) {
            ManifestRow row = this.claims.get(i).row();
            if (ORDER.compare(this.claims.get(i - 1).row(), row) == 0) {
                throw new IllegalArgumentException(
                        "duplicate claim for version " + Long.toUnsignedString(row.version()) + " of " + row.base());
            }
        }
    }

    SortedSet<String> bases() {
        SortedSet<String> bases = new TreeSet<>();
        claims.forEach(claim -> bases.add(claim.row().base()));
        return bases;
    }

    @Override
    public Boolean run(Connection connection) throws SQLException {
        for (ManifestClaim claim : claims) {
            if (!holds(connection, claim) || !table.insert(connection, claim.row())) {
                return false;
            }
        }
        return true;
    }

    /** Checks the predecessor condition. The insert itself detects a duplicate row. */
    private boolean holds(Connection connection, ManifestClaim claim) throws SQLException {
        if (!claim.followsLatest()) {
            return true;
        }
        ManifestRow row = claim.row();
        Optional<ManifestRow> latest =
                table.latest(connection, row.base()).stream().findFirst();
        return latest.isEmpty()
                ? row.version() == 1
                : latest.get().version() + 1 == row.version()
                        && mayBeSame(latest.get().sha256(), claim.predecessorSha256());
    }

    private static boolean mayBeSame(@Nullable String recorded, @Nullable String expected) {
        return recorded == null || expected == null || recorded.equals(expected);
    }
}
