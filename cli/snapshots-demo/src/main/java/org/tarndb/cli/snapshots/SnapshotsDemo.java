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
 * The {@code tarn demo snapshots} command. This process (the survivor) and a child process publish identical copies of
 * a database to one location. The child crashes at a different step in each round, while a reader continuously checks
 * the guarantees in docs/internals/manifest-protocol.md.
 */
@Command(
        name = "tarn demo snapshots",
        description = {
            "Publish two tables from two processes and kill one of them repeatedly.",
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
            console().println("Publishing two tables from two processes to%n  %s%n", uri);
            Bank.createCopies(root.resolve("survivor"), root.resolve("child"));
            run(root.resolve("survivor"), root.resolve("child"), destination);
        }
        console().println("OK: every version was complete, and no version was lost.");
        return ExitCode.OK;
    }

    private void run(Path survivorDirectory, Path childDirectory, Destination destination)
            throws SQLException, IOException, InterruptedException {
        try (Publisher survivor =
                new Publisher(survivorDirectory, destination.location(""), destination.properties())) {
            expect(survivor.publish(batch), Outcome.PUBLISHED);
            try (SnapshotChecker checker = new SnapshotChecker(destination)) {
                checker.start();
                console().println(ROW_FORMAT, "Publisher killed", "Version", "Published by");
                for (KillPoint point : all ? List.of(KillPoint.values()) : killPoints) {
                    try (PublisherProcess child = new PublisherProcess(childDirectory, destination)) {
                        race(survivor, child, checker);
                        crash(point, survivor, child, checker);
                    }
                }
                console()
                        .println("%nA concurrent reader verified the published tables %d times.", checker.checkCount());
            }
        }
    }

    /** Publishes the same batch from both processes at once. Both must report the same version. */
    private void race(Publisher survivor, PublisherProcess child, SnapshotChecker checker)
            throws SQLException, IOException {
        Set<String> stagedBefore = checker.stagedManifests();
        // A restarted child is behind the survivor and must not overwrite newer data.
        child.startPublishing(0);
        expect(child.awaitResult(), Outcome.UNCHANGED, Outcome.OUTDATED);

        child.startPublishing(++batch);
        long version = expect(survivor.publish(batch), Outcome.PUBLISHED, Outcome.UNCHANGED);
        long childVersion = expect(child.awaitResult(), Outcome.PUBLISHED, Outcome.UNCHANGED);
        SnapshotChecker.checkEqual("version published by the child", version, childVersion);
        SnapshotChecker.checkEqual("latest version", version, checker.check());
        checker.checkNoNewStagedManifests(stagedBefore);
    }

    /** Crashes the child during a publication. Its version must be visible if and only if the child had claimed it. */
    private void crash(KillPoint point, Publisher survivor, PublisherProcess child, SnapshotChecker checker)
            throws SQLException, IOException, InterruptedException {
        child.publishAndCrash(++batch, point);
        Set<String> stagedBefore = checker.stagedManifests();
        long version = expect(survivor.publish(batch), point.isClaimed() ? Outcome.UNCHANGED : Outcome.PUBLISHED);
        SnapshotChecker.checkEqual("latest version", version, checker.check());
        console().println(ROW_FORMAT, point.description(), version, point.isClaimed() ? "killed process" : "survivor");

        // The survivor must be able to continue without waiting for the child to recover.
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
