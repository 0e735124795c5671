package org.tarndb.txn.commit;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.checkpoint.Lineage;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.CatalogChange;

/**
 * The lineage that the nodes of a cluster share. Each leader first commits a random ID, and a stamp names a commit under
 * that ID. A clone of the cluster must elect a leader, so its IDs differ from then on. Thread-safe.
 */
public final class ClusterLineage implements Lineage {
    /** Catalog property: the latest leaderships, oldest first. */
    private static final String LEADERS = "lineage";

    /** Catalog property, which is not replicated: the epoch in which this node has started from copied files. */
    private static final String COPIED = "lineage.copied";

    private static final int MAX_LEADERS = 100;

    /** A leadership and its last CSN. With the ID {@link #FORGOTTEN}, it also stands for all earlier ones. */
    private record Leadership(long epoch, long id, long last) {
        static Leadership parse(String text) {
            String[] parts = text.split(":", -1);
            return new Leadership(Long.parseLong(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]));
        }

        String format() {
            return epoch + ":" + id + ":" + last;
        }

        String stamp(long csn) {
            return csn + "-" + Long.toHexString(id) + "-" + epoch;
        }

        boolean hasIssued(String stamp) {
            Matcher parts = STAMP.matcher(stamp);
            long number = Lineage.numberOf(stamp);
            if (!parts.matches() || number > last) {
                return false;
            }
            return id == FORGOTTEN
                    ? parts.group(3) == null || Long.parseLong(parts.group(3)) <= epoch
                    : stamp.equals(stamp(number));
        }
    }

    private final Supplier<DatabaseVersion> confirmed;

    public ClusterLineage(Supplier<DatabaseVersion> confirmed) {
        this.confirmed = confirmed;
    }

    /** Returns the leaderships, of which a copy has none until it elects a leader. */
    private static List<Leadership> leadersOf(Catalog catalog) {
        String text = catalog.properties().get(LEADERS);
        List<Leadership> leaders = new ArrayList<>();
        if (text == null) {
            leaders.add(new Leadership(0, FORGOTTEN, Long.MAX_VALUE));
        } else {
            List.of(text.split(",", -1)).forEach(entry -> leaders.add(Leadership.parse(entry)));
        }
        if (Long.parseLong(catalog.properties().getOrDefault(COPIED, "-1")) >= leaders.get(leaders.size() - 1).epoch) {
            leaders.clear();
        }
        return leaders;
    }

    @Override
    public boolean hasIssued(String stamp) {
        return stamp.isEmpty() || leadersOf(confirmed.get().catalog()).stream().anyMatch(each -> each.hasIssued(stamp));
    }

    @Override
    public String issue() {
        DatabaseVersion version = confirmed.get();
        List<Leadership> leaders = leadersOf(version.catalog());
        return leaders.isEmpty() || leaders.get(leaders.size() - 1).id == FORGOTTEN
                ? ""
                : leaders.get(leaders.size() - 1).stamp(version.csn());
    }

    /** Returns the change that a new leader must commit first. */
    public static CatalogChange promotion(DatabaseVersion tip, long epoch, long random) {
        List<Leadership> leaders = leadersOf(tip.catalog());
        leaders.replaceAll(each ->
                each.id == FORGOTTEN ? each : new Leadership(each.epoch, each.id, Math.min(each.last, tip.csn())));
        leaders.add(new Leadership(epoch, random | 1, Long.MAX_VALUE));
        if (leaders.size() > MAX_LEADERS) {
            leaders.remove(0);
            leaders.set(0, new Leadership(leaders.get(0).epoch, FORGOTTEN, Long.MAX_VALUE));
        }
        return new CatalogChange.SetProperty(
                LEADERS, leaders.stream().map(Leadership::format).collect(Collectors.joining(",")));
    }

    /** Returns the first catalog of a cluster that continues the stamps of earlier epochs, up to a number. */
    public static Catalog founded(Catalog catalog, long baseEpoch, long lastNumber) {
        return catalog.withProperty(LEADERS, new Leadership(baseEpoch, FORGOTTEN, lastNumber).format());
    }

    /** Returns a catalog that disowns all stamps, unless another node is elected after an epoch. */
    public static Catalog copied(Catalog catalog, long epoch) {
        return catalog.withProperty(COPIED, Long.toString(epoch));
    }
}
