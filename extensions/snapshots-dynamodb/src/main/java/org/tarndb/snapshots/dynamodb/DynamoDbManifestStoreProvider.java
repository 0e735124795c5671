package org.tarndb.snapshots.dynamodb;

import java.io.IOException;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.manifeststore.ManifestStoreProvider;
import org.tarndb.storage.env.Env;

/**
 * Opens manifest stores named {@code dynamodb:table?option=value&...}. The options are:
 *
 * <ul>
 *   <li>{@code region}: defaults to the SDK's region chain, or to us-east-1 if an endpoint is set.
 *   <li>{@code endpoint}: the URL of a DynamoDB-compatible service.
 *   <li>{@code create}: if true, a missing table is created with on-demand billing.
 *   <li>{@code access_key_id} and {@code secret_access_key}: replace the AWS SDK's default credential chain.
 * </ul>
 *
 * <p>The principal needs the DynamoDB actions DescribeTable, GetItem, Query, PutItem, UpdateItem, DeleteItem and
 * ConditionCheckItem, and CreateTable if {@code create} is set.
 */
public final class DynamoDbManifestStoreProvider implements ManifestStoreProvider {
    /** Called by {@link java.util.ServiceLoader}. */
    public DynamoDbManifestStoreProvider() {}

    @Override
    public String kind() {
        return "dynamodb";
    }

    @Override
    public ExternalManifestStore open(String address, Env env) throws IOException {
        return DynamoDbManifestStore.open(DynamoDbOptions.of(address), env);
    }
}
