package org.tarndb.cli.snapshots;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.snapshots.Publisher.Outcome;
import org.tarndb.cli.snapshots.Publisher.Result;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.support.TemporaryDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/**
 * The {@code tarn demo snapshots} command. A child process publishes a database, and crashes at a different step in
 * each round. This process then opens the database and publishes again, while a reader continuously checks the
 * guarantees in docs/internals/manifest-protocol.md.
 */
@Command(
        name = "tarn demo snapshots",
        description = {
            "Publish two tables and kill the publisher repeatedly.",
            "Verifies that readers see only complete versions.%n"
        })
public final class SnapshotsDemo extends BaseCommand {
    private static final String ROW_FORMAT = "  %-42s %7s  %s";

    @Option(
            names = "--kill-points",
            split = ",",
            paramLabel = "POINT",
            description = "Steps at which to kill the publisher (default: four of them): ${COMPLETION-CANDIDATES}.")
    List<KillPoint> killPoints = List.of(
            KillPoint.BEFORE_SECOND_DATA, KillPoint.BEFORE_CLAIM, KillPoint.AFTER_CLAIM, KillPoint.BETWEEN_TABLES);

    @Option(names = "--all", description = "Use every kill point.")
    boolean all;

    @Option(
            names = "--s3",
            paramLabel = "URI",
            description = "Publish under s3://BUCKET/PREFIX instead of a temporary directory.")
    @Nullable
    String s3;

    @Option(
            names = "--s3-option",
            paramLabel = "KEY=VALUE",
            description = "An S3 option such as region, endpoint or path_style. Repeatable.")
    Map<String, String> s3Options = new HashMap<>();

    @Option(
            names = "--manifest-store",
            paramLabel = "URL",
            description = "Use jdbc:postgresql://... as the manifest store instead of a temporary directory.")
    @Nullable
    String manifestStore;

    private int batch;

    public static void main(String[] args) {
        System.exit(Commands.create(new SnapshotsDemo()).execute(args));
    }

    @Override
    public Integer call() throws SQLException, IOException, InterruptedException {
        require(s3 == null || s3.startsWith("s3://"), "--s3 must start with s3://");
        require(s3 != null || s3Options.isEmpty(), "--s3-option requires --s3");
        try (TemporaryDirectory directory = TemporaryDirectory.create()) {
            Path root = directory.path();
            // A location belongs to one database, so every run needs a new one.
            String uri = s3 == null
                    ? root.resolve("published").toUri().toString()
                    : s3.replaceAll("/+$", "") + "/tarn-demo-" + UUID.randomUUID();
            Destination destination = new Destination(
                    uri, s3Options, manifestStore == null ? "directory:" + root.resolve("manifests") : manifestStore);
            console().println("Publishing two tables to%n  %s%n", uri);
            Bank.create(root.resolve("bank"));
            run(root.resolve("bank"), destination);
        }
        console().println("OK: every version was complete, and no version was lost.");
        return ExitCode.OK;
    }

    private void run(Path database, Destination destination) throws SQLException, IOException, InterruptedException {
        try (Publisher first = new Publisher(database, destination.location(""), destination.properties())) {
            expect(first.publish(batch), Outcome.PUBLISHED);
        }
        try (SnapshotChecker checker = new SnapshotChecker(destination)) {
            checker.start();
            console().println(ROW_FORMAT, "Publisher killed", "Version", "Published by");
            for (KillPoint point : all ? List.of(KillPoint.values()) : killPoints) {
                try (PublisherProcess child = new PublisherProcess(database, destination)) {
                    child.startPublishing(++batch);
                    long version = expect(child.awaitResult(), Outcome.PUBLISHED);
                    SnapshotChecker.checkEqual("latest version", version, checker.check());
                    child.publishAndCrash(++batch, point);
                }
                try (Publisher survivor = new Publisher(database, destination.location(""), destination.properties())) {
                    recover(point, survivor, checker);
                }
            }
            console().println("%nA concurrent reader verified the published tables %d times.", checker.checkCount());
        }
    }

    /** Publishes after a crash. The child's version must be visible if and only if the child had claimed it. */
    private void recover(KillPoint point, Publisher survivor, SnapshotChecker checker)
            throws SQLException, IOException {
        Set<String> stagedBefore = checker.stagedManifests();
        long version = expect(survivor.publish(batch), point.isClaimed() ? Outcome.UNCHANGED : Outcome.PUBLISHED);
        SnapshotChecker.checkEqual("latest version", version, checker.check());
        console().println(ROW_FORMAT, point.description(), version, point.isClaimed() ? "killed process" : "survivor");

        long nextVersion = expect(survivor.publish(++batch), Outcome.PUBLISHED);
        SnapshotChecker.checkEqual("latest version", nextVersion, checker.check());
        checker.checkNoNewStagedManifests(stagedBefore);
    }

    /** Checks that the outcome is allowed and returns the version. */
    private long expect(Result result, Outcome... allowed) {
        if (!List.of(allowed).contains(result.outcome())) {
            throw new IllegalStateException(
                    "publishing batch " + batch + " returned " + result + ", expected " + List.of(allowed));
        }
        return result.version();
    }
}
