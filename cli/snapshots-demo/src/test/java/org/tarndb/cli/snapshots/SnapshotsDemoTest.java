package org.tarndb.cli.snapshots;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.cli.support.Commands;

@Tag("slow")
class SnapshotsDemoTest {
    private final StringWriter output = new StringWriter();

    private String run(int expectedExitCode, String... args) {
        PrintWriter out = new PrintWriter(output, true);
        assertEquals(
                expectedExitCode,
                Commands.create(new SnapshotsDemo()).setOut(out).setErr(out).execute(args),
                output::toString);
        return output.toString();
    }

    @Test
    void versionSurvivesCrashOnlyIfClaimed() {
        String text = run(0, "--kill-points=before_claim,between_tables");
        assertTrue(text.matches("(?s).*before claiming the version +3  survivor.*"), text);
        assertTrue(text.matches("(?s).*one of two tables +6  killed process.*"), text);
        assertTrue(text.contains("OK: every version was complete"), text);
    }

    @Test
    void failsIfManifestStoreIsUnreachable() {
        assertTrue(run(1, "--manifest-store=jdbc:postgresql://127.0.0.1:1/none").contains("58030"), output::toString);
    }

    @Test
    void helpListsOptions() {
        String help = run(0, "--help");
        assertTrue(help.contains("--kill-points") && help.contains("--manifest-store"), help);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"--kill-points", "--kill-points=never", "--manifest-store", "--s3=/tmp", "--s3-option=region=x"})
    void rejectsInvalidOption(String option) {
        assertTrue(run(2, option).contains("tarn demo snapshots --help"), output::toString);
    }

    @Test
    void batchesAreDeterministicAndPreserveTotalBalance() {
        for (int batch = 1; batch <= 200; batch++) {
            Map<Integer, Long> balances = Bank.balancesAfter(batch);
            assertEquals(Bank.balancesAfter(batch), balances);
            assertNotEquals(Bank.balancesAfter(batch - 1), balances);
            assertEquals(
                    Bank.ACCOUNTS * Bank.OPENING_BALANCE,
                    balances.values().stream().mapToLong(Long::longValue).sum());
        }
    }
}
