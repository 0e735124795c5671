package org.tarndb.txn.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;

/** Tests the bounded outcome store, using unbounded sets as the reference model. */
class TransactionOutcomesTest {
    private static final int WINDOW = EpochOutcomes.WINDOW;

    private static TransactionOutcomes roundTrip(TransactionOutcomes outcomes) {
        ByteWriter writer = new ByteWriter(64);
        outcomes.write(writer);
        ByteReader reader = new ByteReader(writer.toBytes(), "the test");
        TransactionOutcomes read = TransactionOutcomes.read(reader);
        reader.requireEnd();
        return read;
    }

    @Test
    void matchesReferenceModel() {
        for (long seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            TransactionOutcomes outcomes = new TransactionOutcomes();
            TreeMap<Long, Set<Long>> committed = new TreeMap<>();
            TreeMap<Long, Long> highest = new TreeMap<>();
            long epoch = 1;
            for (int i = 0; i < 400; i++) {
                epoch += random.nextInt(20) == 0 ? 1 : 0;
                long top = highest.getOrDefault(epoch, 0L);
                long number = Math.max(1, top + random.nextInt(40) - 10L);
                if (random.nextInt(100) == 0) {
                    number += random.nextInt(2 * WINDOW);
                }
                outcomes.markCommitted(new TransactionId(epoch, number));
                committed
                        .computeIfAbsent(epoch, checkedEpoch -> new HashSet<>())
                        .add(number);
                highest.merge(epoch, number, Math::max);
                outcomes = random.nextInt(50) == 0
                        ? roundTrip(outcomes)
                        : random.nextInt(50) == 0 ? outcomes.copy() : outcomes;
            }
            long current = epoch;
            for (Map.Entry<Long, Set<Long>> entry : committed.entrySet()) {
                long checkedEpoch = entry.getKey();
                long top = highest.getOrDefault(checkedEpoch, 0L);
                for (int i = 0; i < 200; i++) {
                    long number = Math.max(
                            1, top + 20 - (random.nextBoolean() ? random.nextInt(60) : random.nextInt(3 * WINDOW)));
                    TransactionStatus expected = number <= top - WINDOW
                            ? TransactionStatus.UNKNOWN
                            : entry.getValue().contains(number)
                                    ? TransactionStatus.COMMITTED
                                    : checkedEpoch == current && number > top + 10
                                            ? TransactionStatus.UNKNOWN
                                            : TransactionStatus.ROLLED_BACK;
                    assertEquals(
                            expected,
                            outcomes.statusOf(new TransactionId(checkedEpoch, number), current, top + 10),
                            "seed " + seed + ", " + checkedEpoch + "-" + number + ", highest " + top);
                }
            }
        }
    }

    @Test
    void evictsOldestEpochsFirst() {
        TransactionOutcomes outcomes = new TransactionOutcomes();
        for (long epoch = 1; epoch <= TransactionOutcomes.MAX_EPOCHS + 3; epoch++) {
            if (epoch != 10) { // Epoch 10 has no commits.
                outcomes.markCommitted(new TransactionId(epoch, 1));
            }
        }
        long current = TransactionOutcomes.MAX_EPOCHS + 4;
        for (TransactionOutcomes store : new TransactionOutcomes[] {outcomes, roundTrip(outcomes)}) {
            assertEquals(TransactionStatus.UNKNOWN, store.statusOf(new TransactionId(2, 1), current, 0));
            assertEquals(TransactionStatus.COMMITTED, store.statusOf(new TransactionId(3, 1), current, 0));
            assertEquals(TransactionStatus.ROLLED_BACK, store.statusOf(new TransactionId(3, 2), current, 0));
            assertEquals(TransactionStatus.ROLLED_BACK, store.statusOf(new TransactionId(10, 1), current, 0));
            assertEquals(TransactionStatus.UNKNOWN, store.statusOf(new TransactionId(current, 1), current, 0));
            assertEquals(TransactionStatus.UNKNOWN, store.statusOf(new TransactionId(current + 1, 1), current, 0));
        }
    }

    @Test
    void reportsCorruptionAsFileCorrupted() {
        for (long seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            TransactionOutcomes outcomes = new TransactionOutcomes();
            for (int i = 1; i < 30; i++) {
                outcomes.markCommitted(new TransactionId(1 + i / 10, 1 + random.nextInt(40)));
            }
            ByteWriter writer = new ByteWriter(64);
            outcomes.write(writer);
            byte[] bytes = writer.toBytes();
            byte[] damaged = random.nextBoolean() ? Arrays.copyOf(bytes, random.nextInt(bytes.length)) : bytes.clone();
            if (damaged.length > 0) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            }
            try {
                TransactionOutcomes.read(new ByteReader(damaged, "the test"));
            } catch (TarnException e) {
                assertEquals(ErrorCode.FILE_CORRUPTED, e.code(), "seed " + seed + ": " + e);
            }
        }
    }

    @Test
    void parsesAndFormatsIds() {
        TransactionId id = new TransactionId(3, 1042);
        assertEquals("3-1042", id.toString());
        assertEquals(id, TransactionId.parse("3-1042"));
        for (String invalid :
                new String[] {"", "3", "-", "3-", "-4", "1-0", "1--1", "a-b", "1-1 ", "99999999999999999999-1"}) {
            TarnException error = assertThrows(TarnException.class, () -> TransactionId.parse(invalid), invalid);
            assertTrue(String.valueOf(error.getMessage()).contains("\"" + invalid + "\""));
        }
    }
}
