package org.tarndb.examples;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** An example of publishing a table in Apache Iceberg format and querying its versions. Requires tarn-snapshots. */
public final class PublishTable {
    private PublishTable() {}

    public static void main(String[] args) throws SQLException, IOException {
        // With tarn-snapshots-s3, the location can also be "s3://bucket/sale".
        String location =
                Files.createTempDirectory("tarn-example").resolve("sale").toString();

        // SQL can reach only the locations that the connection allows.
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:;allowed_locations=" + location);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE sale (id BIGINT PRIMARY KEY, amount DECIMAL(10, 2) NOT NULL)");
            statement.execute("INSERT INTO sale VALUES (1, 10.00), (2, 20.00)");
            statement.execute("PUBLISH TABLE sale TO '" + location + "'");

            // Publishing to the same location again adds a version.
            statement.execute("INSERT INTO sale VALUES (3, 12.50)");
            statement.execute("PUBLISH TABLE sale TO '" + location + "'");

            for (int version = 1; version <= 2; version++) {
                try (ResultSet total = statement.executeQuery(
                        "SELECT SUM(amount) FROM snapshot('" + location + "', " + version + ")")) {
                    total.next();
                    System.out.println("Version " + version + ": total " + total.getBigDecimal(1));
                }
            }
        }
        System.out.println("The files are in " + location);
    }
}
