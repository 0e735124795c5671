package org.tarndb.txn.commit;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.checkpoint.DirectoryLineage;
import org.tarndb.storage.checkpoint.Lineage;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.CatalogChange;

/**
 * The lineage that the nodes of a cluster share. Each leader first commits a random ID, and a stamp names a commit under
 * that ID. A clone of the cluster must elect a leader, so its IDs differ from then on. A stamp is recognized only if
 * that commit is in this cluster's own history. Thread-safe.
 */
public final class ClusterLineage implements Lineage {
    /** Catalog property: the latest leaderships, oldest first. */
    private static final String LEADERS = "lineage";

    /** Catalog property, which is not replicated: the epoch in which this node has started from copied files. */
    private static final String COPIED = "lineage.copied";

    /** A leadership and its last CSN. In epoch 0, it is an open of the standalone database, and its last stamp. */
    private record Leadership(long epoch, long id, long last) {
        static Leadership parse(String text) {
            String[] parts = text.split(":", -1);
            return new Leadership(Long.parseLong(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]));
        }

        String format() {
            return epoch + ":" + id + ":" + last;
        }

        String stamp(long number) {
            return number + "-" + Long.toHexString(id) + (epoch == 0 ? "" : "-" + epoch);
        }

        boolean hasIssued(String stamp) {
            long number = Lineage.numberOf(stamp);
            return number <= last && stamp.equals(stamp(number));
        }
    }

    private final Supplier<DatabaseVersion> confirmed;

    public ClusterLineage(Supplier<DatabaseVersion> confirmed) {
        this.confirmed = confirmed;
    }

    /** Returns the leaderships, of which a copy has none until it elects a leader. */
    private static List<Leadership> leadersOf(Catalog catalog) {
        String text = catalog.properties().getOrDefault(LEADERS, "");
        List<Leadership> leaders = new ArrayList<>();
        if (!text.isEmpty()) {
            List.of(text.split(",", -1)).forEach(entry -> leaders.add(Leadership.parse(entry)));
        }
        if (Long.parseLong(catalog.properties().getOrDefault(COPIED, "-1")) >= lastOf(leaders).epoch) {
            leaders.clear();
        }
        return leaders;
    }

    @Override
    public boolean hasIssued(String stamp) {
        return stamp.isEmpty() || leadersOf(confirmed.get().catalog()).stream().anyMatch(each -> each.hasIssued(stamp));
    }

    @Override
    public boolean isOfFamily(String stamp) {
        List<Leadership> leaders = leadersOf(confirmed.get().catalog());
        // An earlier release recorded a founder of several families without an ID, and then started a new family.
        return Lineage.sharesFamily(stamp, lastOf(leaders).id)
                || leaders.stream().anyMatch(each -> each.id == NO_ISSUER && Lineage.numberOf(stamp) <= each.last);
    }

    @Override
    public String issue() {
        DatabaseVersion version = confirmed.get();
        Leadership leader = lastOf(leadersOf(version.catalog()));
        return leader.epoch == 0 ? "" : leader.stamp(version.csn());
    }

    /** Returns the change that a new leader must commit first. */
    public static CatalogChange promotion(DatabaseVersion tip, long epoch, long random) {
        List<Leadership> leaders = endedAt(tip);
        leaders.add(new Leadership(epoch, Lineage.nextId(lastOf(leaders).id, random), Long.MAX_VALUE));
        return new CatalogChange.SetProperty(
                LEADERS, format(leaders.subList(Math.max(0, leaders.size() - MAX_ISSUERS), leaders.size())));
    }

    /** Returns the leaderships, without the commits after a version. */
    private static List<Leadership> endedAt(DatabaseVersion tip) {
        List<Leadership> leaders = leadersOf(tip.catalog());
        leaders.replaceAll(
                each -> each.epoch == 0 ? each : new Leadership(each.epoch, each.id, Math.min(each.last, tip.csn())));
        return leaders;
    }

    private static Leadership lastOf(List<Leadership> leaders) {
        return leaders.isEmpty() ? new Leadership(0, NO_ISSUER, 0) : leaders.get(leaders.size() - 1);
    }

    private static String format(List<Leadership> leaders) {
        return leaders.stream().map(Leadership::format).collect(Collectors.joining(","));
    }

    /** Returns the first catalog of a cluster that continues the stamps of a standalone database. */
    public static Catalog founded(Catalog catalog, DirectoryLineage founder) {
        List<Leadership> opens = new ArrayList<>();
        founder.issuers().forEach((last, id) -> opens.add(new Leadership(0, id, last)));
        return catalog.withProperty(COPIED, null) // The database may have been restored from the backup of a copy.
                .withProperty(LEADERS, format(opens));
    }

    /** Returns the first catalog of a recovered cluster, which disowns the commits that the survivor has missed. */
    public static Catalog recovered(DatabaseVersion survivor) {
        return survivor.catalog().withProperty(LEADERS, format(endedAt(survivor)));
    }

    /** Returns a catalog that disowns all stamps, unless another node is elected after an epoch. */
    public static Catalog copied(Catalog catalog, long epoch) {
        return catalog.withProperty(COPIED, Long.toString(epoch));
    }
}
