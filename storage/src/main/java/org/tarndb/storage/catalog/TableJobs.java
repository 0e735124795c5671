package org.tarndb.storage.catalog;

import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;

/**
 * The online changes in progress on a table, and the last ones that have taken effect. There are several jobs only if
 * they are provisional, of one transaction. Immutable.
 */
public final class TableJobs implements Iterable<JobDef> {
    private final TableDef table;
    final List<JobDef> jobs;
    private final long completedId;
    private final @Nullable StatementJobDef statement;
    private final long completedStatementId;

    TableJobs(TableDef table, TableBuilder builder) {
        this.table = table;
        this.jobs = List.copyOf(builder.jobs);
        this.completedId = builder.completedJobId;
        this.statement = builder.statementJob;
        this.completedStatementId = builder.completedStatementId;
    }

    @Override
    public Iterator<JobDef> iterator() {
        return jobs.iterator();
    }

    public Stream<JobDef> stream() {
        return jobs.stream();
    }

    /** Returns whether the table has no job, apart from any {@link #statement}. */
    public boolean isEmpty() {
        return jobs.isEmpty();
    }

    public JobDef last() {
        return jobs.get(jobs.size() - 1);
    }

    public @Nullable JobDef find(long jobId) {
        return jobs.stream().filter(job -> job.id() == jobId).findFirst().orElse(null);
    }

    /** Returns the job that has a task. */
    public JobDef ofTask(long taskId) {
        return Objects.requireNonNull(ofPart(taskId));
    }

    /** Returns the job with an ID, or the job that owns the index or foreign key with that ID, or null. */
    public @Nullable JobDef ofPart(long partId) {
        for (JobDef job : jobs) {
            if (partsOf(job).anyMatch(id -> id == partId)) {
                return job;
            }
        }
        return null;
    }

    /** Returns the IDs of a job, its tasks, and the foreign keys and supporting indexes that exist only for it. */
    private Stream<Long> partsOf(JobDef job) {
        Stream.Builder<Long> ids = Stream.<Long>builder().add(job.id());
        job.tasks().forEach(task -> ids.add(task.index().id()));
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (!key.isActive() && job.foreignKeyIds().contains(key.id())) {
                IndexDef index = table.index(key.supportingIndexId());
                ids.add(key.id());
                if (index != null && index.isOwnedByForeignKey()) {
                    ids.add(index.id());
                }
            }
        }
        return ids.build();
    }

    /** Returns whether the table has a job or a {@link #statement}. */
    public boolean hasAny() {
        return !jobs.isEmpty() || statement != null;
    }

    /** Returns whether the table has a job that continues after a restart. */
    public boolean hasResumable() {
        return statement() != null || !jobs.stream().allMatch(JobDef::isProvisional);
    }

    /** Returns the ID of the last job that has taken effect, or 0. */
    public long completedId() {
        return completedId;
    }

    /** Returns the unfinished {@code UPDATE} or {@code DELETE} that runs as a job, or null. */
    public @Nullable StatementJobDef statement() {
        return statement;
    }

    /** Returns the ID of the last {@link #statement} that has taken effect, or 0. */
    public long completedStatementId() {
        return completedStatementId;
    }

    /** Returns the conversion whose {@linkplain RowConversion#fill fills} every written row needs, or null. */
    public @Nullable RowConversion fills() {
        RowConversion last = jobs.isEmpty() ? null : last().conversion();
        return last != null && last.hasFills() ? last : null;
    }

    /** Returns whether a job, an index or a foreign key exists only for an uncommitted transaction. */
    public boolean isProvisional(long partId) {
        JobDef job = ofPart(partId);
        return job != null && job.isProvisional();
    }

    /**
     * Returns the error for a writer whose row an index, a foreign key or a job has rejected. A provisional one may
     * never take effect, so its rejection is only a MIGRATION_CONFLICT (invariant M3).
     */
    public TarnException rejection(long partId, TarnException violation) {
        return isProvisional(partId)
                ? TarnException.migrationConflict(violation)
                        .withDetail("The row does not fit the uncommitted definition of " + table.describe() + ".")
                        .withHint("Retry the transaction after the migration.")
                : violation;
    }

    /** Returns a copy of the table with the job added, replacing any with the same ID. */
    public TableDef with(JobDef job) {
        return table.toBuilder()
                .jobs(TableDef.put(jobs, job, JobDef::id), completedId)
                .build();
    }

    /** Returns a copy of the table without a job, and without the foreign keys and indexes that exist only for it. */
    public TableDef without(JobDef job) {
        TableDef changed = table.toBuilder()
                .jobs(TableDef.without(jobs, old -> old.id() == job.id()), completedId)
                .build();
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (!key.isActive() && job.foreignKeyIds().contains(key.id())) {
                IndexDef index = table.index(key.supportingIndexId());
                changed = changed.withoutForeignKey(key.id());
                changed = index != null && index.isOwnedByForeignKey() ? changed.withoutIndex(index.id()) : changed;
            }
        }
        return changed;
    }

    /** Returns a copy of the table without any job, which records that the specified one has taken effect. */
    public TableDef complete(long lastJobId) {
        TableDef changed = table;
        for (JobDef job : jobs) {
            changed = changed.jobs().without(job);
        }
        return changed.toBuilder().jobs(List.of(), lastJobId).build();
    }
}
