package org.tarndb.snapshots.lance;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/** A program that publishes a Lance dataset twice to the path in its argument, and prints one line per attempt. */
final class PublishMain {
    private PublishMain() {}

    public static void main(String[] arguments) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:;allowed_locations=*");
                Statement sql = connection.createStatement()) {
            sql.execute("CREATE TABLE t (id INT PRIMARY KEY)");
            for (int attempt = 1; attempt <= 2; attempt++) {
                try {
                    sql.executeQuery("PUBLISH TABLE t TO '" + arguments[0] + "' WITH (format = 'lance')");
                    System.out.println("published");
                } catch (SQLException e) {
                    System.out.println(e.getSQLState() + " "
                            + String.valueOf(e.getMessage()).replace('\n', ' '));
                }
            }
        }
    }
}
