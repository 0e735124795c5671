package org.tarndb.snapshots.dynamodb;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.tarndb.snapshots.dynamodb.ManifestReader.Counter;
import org.tarndb.snapshots.dynamodb.TransactionRunner.Actions;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.manifest.ManifestClaim;
import org.tarndb.snapshots.manifest.ManifestRow;
import org.tarndb.storage.env.Env;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/**
 * A manifest store in a DynamoDB table. One transaction can claim versions for up to 33 locations. Claims and drops of
 * the same location are serialized.
 *
 * <p>All reads are strongly consistent. Error messages never contain credentials. Thread-safe.
 */
final class DynamoDbManifestStore implements ExternalManifestStore {
    private final DynamoDbClient client;
    private final ManifestReader reads;
    private final WriteItemFactory writes;
    private final TransactionRunner transactions;

    private DynamoDbManifestStore(DynamoDbClient client, DynamoDbOptions options, Env env) {
        String table = options.table();
        this.client = client;
        this.reads = new ManifestReader(client, table);
        this.writes = new WriteItemFactory(table);
        this.transactions = new TransactionRunner(client, table, options.inProgressDelay(), env);
    }

    /**
     * Opens the store.
     *
     * @throws IOException if the table is unreachable, missing or unsuitable
     */
    static DynamoDbManifestStore open(DynamoDbOptions options, Env env) throws IOException {
        DynamoDbClient client = DynamoDbClients.open(options);
        try {
            new TableInitializer(client, options, env).run();
            return new DynamoDbManifestStore(client, options, env);
        } catch (IOException | RuntimeException e) {
            client.close();
            throw e;
        }
    }

    @Override
    public Optional<ManifestRow> get(String base, long version) throws IOException {
        return version == ManifestItems.COUNTER_VERSION ? Optional.empty() : reads.get(base, version);
    }

    @Override
    public Optional<ManifestRow> getLatestVersion(String base) throws IOException {
        ManifestItems.checkFits(base);
        return reads.latest(base);
    }

    @Override
    public List<ManifestRow> list(String base) throws IOException {
        return reads.list(base);
    }

    @Override
    public boolean putIfNotExists(List<ManifestClaim> claims) throws IOException {
        ClaimPlan plan = new ClaimPlan(reads, writes, claims);
        ManifestRow first = claims.get(0).row();
        String others = claims.size() == 1 ? "" : " and " + (claims.size() - 1) + " more rows";
        return transactions.write("add " + DynamoDbFailures.version(first.base(), first.version()) + others, plan);
    }

    @Override
    public boolean putIfExists(ManifestRow row, String expectedPath) throws IOException {
        Actions actions = new Actions(List.of(writes.replace(row, expectedPath)), List.of());
        return transactions.write(
                "replace " + DynamoDbFailures.version(row.base(), row.version()), () -> Optional.of(actions));
    }

    @Override
    public void delete(String base, long version, String path) throws IOException {
        Actions actions = new Actions(List.of(writes.delete(base, version, path)), List.of());
        transactions.write("delete " + DynamoDbFailures.version(base, version), () -> Optional.of(actions));
    }

    /** Deletes the rows in batches, oldest first, so that an old version never appears to be the latest. */
    @Override
    public void delete(String base) throws IOException {
        DropPlan plan = new DropPlan(reads, writes, base);
        boolean more = true;
        while (more) {
            more = transactions.write("delete the rows of " + base, plan);
        }
    }

    @Override
    public int maxTables() {
        return ClaimPlan.MAX_TABLES;
    }

    @Override
    public void close() {
        client.close();
    }

    /** Builds a transaction that deletes the oldest rows of a location, up to the transaction size limit. */
    record DropPlan(ManifestReader reads, WriteItemFactory writes, String base) implements TransactionRunner.Plan {
        @Override
        public Optional<Actions> build() throws IOException {
            Counter counter = reads.counter(base);
            List<TransactWriteItem> deletions = reads.first(Actions.MAX_ITEMS - 1, base).stream()
                    .map(writes::delete)
                    .toList();
            return deletions.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Actions(deletions, List.of(writes.increment(counter))));
        }
    }
}
