package org.tarndb.planner.function.builtin;

import java.util.function.BiConsumer;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.txn.cluster.Cluster;

/** The administration of a replicated database. */
final class ClusterFunctions implements FunctionLibrary {
    @Override
    public void declare(Declarations d) {
        declare(
                d,
                "tarn_cluster_add(node text, address text)",
                "Makes a running node a [member](replication.md).",
                (cluster, a) -> cluster.add(a.text(0), a.text(1), a.context().cancellation()));
        declare(
                d,
                "tarn_cluster_remove(node text)",
                "Removes a follower.",
                (cluster, a) -> cluster.remove(a.text(0), a.context().cancellation()));
        declare(
                d,
                "tarn_cluster_transfer(node text)",
                "Makes a member the leader.",
                (cluster, a) ->
                        cluster.transferLeadership(a.text(0), a.context().cancellation()));
    }

    private static void declare(
            Declarations d, String signature, String description, BiConsumer<Cluster, Arguments> action) {
        d.scalar(signature + " -> boolean", description, a -> {
                    SessionServices services = SystemFunctions.services(a);
                    services.authorizer().requireAdministrator("administer the cluster");
                    action.accept(services.cluster(), a);
                    return true;
                })
                .volatileResult();
    }
}
