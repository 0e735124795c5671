package org.tarndb.benchmarks.soak;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** A row of the payment table. Its ID determines its values, so the oracle can compute them without a database. */
record Payment(long id, int source, int target, int amount, String memo) {
    static final String INSERT =
            "INSERT INTO payment (id, source, target, amount, reference, memo) VALUES (?, ?, ?, ?, ?, ?)";
    static final int WORDS = 5000;

    static Payment of(long id, int accounts) {
        SplittableRandom random = new SplittableRandom(id);
        int source = random.nextInt(accounts);
        int target = (source + random.nextInt(1, accounts)) % accounts;
        int amount = random.nextInt(1, 1000);
        // A few memos are long enough to be stored outside their rows.
        String memo = random.ints(random.nextInt(500) == 0 ? 1000 : 12, 0, WORDS)
                .mapToObj(word -> "w" + word)
                .collect(Collectors.joining(" "));
        return new Payment(id, source, target, amount, memo);
    }

    String reference() {
        return Long.toHexString(new SplittableRandom(id).nextLong());
    }

    /** Sets the parameters of {@link #INSERT}. */
    PreparedStatement bind(PreparedStatement insert) throws SQLException {
        insert.setLong(1, id);
        insert.setInt(2, source);
        insert.setInt(3, target);
        insert.setInt(4, amount);
        insert.setString(5, reference());
        insert.setString(6, memo);
        return insert;
    }
}
