package org.tarndb.benchmarks.compare;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.tarndb.cli.workload.Target;

/** The benchmark table. Each row has five columns and about 100 bytes, all derived from its key. */
final class Items {
    static final String INSERT = "INSERT INTO item VALUES (?, ?, ?, ?, ?)";
    static final String SELECT = "SELECT code, amount FROM item WHERE id = ?";
    static final String UPDATE = "UPDATE item SET amount = ? WHERE id = ?";
    static final int BATCH_SIZE = 1_000;

    private static final int NOTE_LENGTH = 60;
    private static final List<String> WORDS = new SplittableRandom(1)
            .longs(512, 1L << 16, 1L << 32)
            .mapToObj(bits -> Long.toString(bits, Character.MAX_RADIX) + " ")
            .toList();

    private Items() {}

    /** Creates the table with the keys from 0 to {@code rows - 1}. */
    static void load(Target target, long rows) throws SQLException {
        load(target, rows, BATCH_SIZE);
    }

    static void load(Target target, long rows, int batchSize) throws SQLException {
        target.execute("CREATE TABLE item (id " + target.keyType() + " PRIMARY KEY, code VARCHAR(16) NOT NULL,"
                + " category INTEGER NOT NULL, amount BIGINT NOT NULL, note VARCHAR(80) NOT NULL)");
        try (Loader loader = new Loader(target, "item", 5, batchSize)) {
            for (long id = 0; id < rows; id++) {
                loader.add(row(id));
            }
        }
    }

    /** Sets the parameters of {@link #INSERT}. */
    static PreparedStatement bind(PreparedStatement insert, long id) throws SQLException {
        Loader.bind(insert, row(id));
        return insert;
    }

    private static List<?> row(long id) {
        // The first value of the generator is a bijection of the seed, so codes are unique.
        SplittableRandom random = new SplittableRandom(id);
        String code = HexFormat.of().toHexDigits(random.nextLong());
        StringBuilder note = new StringBuilder(80);
        while (note.length() < NOTE_LENGTH) {
            note.append(WORDS.get(random.nextInt(WORDS.size())));
        }
        return List.of(id, code, random.nextInt(100), random.nextLong(1_000_000_000), note.toString());
    }
}
