package org.tarndb.examples;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.StringJoiner;

/** An example of searching by embeddings, alone and combined with full-text search. */
public final class SemanticSearch {
    /** An application gets these from an embedding model. Here the dimensions stand for pets, food and travel. */
    private static final Map<String, float[]> NOTES = Map.of(
            "Kittens sleep most of the day", new float[] {0.9f, 0.1f, 0},
            "A puppy needs a walk and a meal", new float[] {0.8f, 0.4f, 0.2f},
            "Soup is a cheap meal", new float[] {0, 0.9f, 0.1f},
            "The ferry leaves at noon", new float[] {0, 0, 1});

    private static final String BY_MEANING = "SELECT body FROM note ORDER BY embedding <=> ? LIMIT 2";

    /** Merges two rankings by reciprocal rank fusion. */
    private static final String HYBRID = """
            WITH nearest AS (SELECT id, embedding <=> ? AS distance FROM note ORDER BY distance LIMIT 2),
            matching AS (
                SELECT id, ts_rank(to_tsvector('english', body), query) AS score
                FROM note, plainto_tsquery('english', ?) query
                WHERE to_tsvector('english', body) @@ query ORDER BY score DESC LIMIT 2),
            ranks AS (
                SELECT id, rank() OVER (ORDER BY distance) FROM nearest
                UNION ALL SELECT id, rank() OVER (ORDER BY score DESC) FROM matching)
            SELECT body FROM ranks JOIN note USING (id)
            GROUP BY note.id ORDER BY sum(1.0 / (60 + rank)) DESC, min(embedding <=> ?) LIMIT 2""";

    private SemanticSearch() {}

    public static void main(String[] args) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement statement = connection.createStatement()) {
            statement.execute("""
                    CREATE EXTENSION vector;
                    CREATE TABLE note (id serial PRIMARY KEY, body text, embedding vector(3));
                    CREATE INDEX ON note USING hnsw (embedding vector_cosine_ops);
                    CREATE INDEX ON note USING gin (to_tsvector('english', body))""");
            try (PreparedStatement insert = connection.prepareStatement("INSERT INTO note VALUES (DEFAULT, ?, ?)")) {
                for (Map.Entry<String, float[]> note : NOTES.entrySet()) {
                    insert.setString(1, note.getKey());
                    insert.setObject(2, note.getValue());
                    insert.execute();
                }
            }
            float[] pets = {1, 0.1f, 0};
            System.out.println("By meaning: " + search(connection, BY_MEANING, pets));
            System.out.println("By meaning and words: " + search(connection, HYBRID, pets, "meals", pets));
        }
    }

    private static String search(Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                query.setObject(i + 1, parameters[i]);
            }
            StringJoiner bodies = new StringJoiner("; ");
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    bodies.add(rows.getString(1));
                }
            }
            return bodies.toString();
        }
    }
}
