package org.tarndb.snapshots.table;

import java.util.List;
import java.util.Optional;
import org.tarndb.snapshots.iceberg.MetadataLog;
import org.tarndb.snapshots.manifest.CommitAuthority;

/** A log that runs a competing writer just before the first commit. */
class RacingLog implements MetadataLog {
    private final MetadataLog log;
    private Runnable competitor;

    RacingLog(MetadataLog log, Runnable competitor) {
        this.log = log;
        this.competitor = competitor;
    }

    @Override
    public void repairHint(Version latest) {
        log.repairHint(latest);
    }

    @Override
    public Optional<Version> latest(String table) {
        return log.latest(table);
    }

    @Override
    public Optional<Version> version(String table, long version) {
        return log.version(table, version);
    }

    @Override
    public List<Long> versions(String table) {
        return log.versions(table);
    }

    @Override
    public byte[] read(Version version) {
        return log.read(version);
    }

    @Override
    public List<Outcome> commit(List<Claim> claims) {
        Runnable action = competitor;
        competitor = () -> {};
        action.run();
        return log.commit(claims);
    }

    @Override
    public int maxTables() {
        return log.maxTables();
    }

    @Override
    public CommitAuthority authority() {
        return log.authority();
    }
}
