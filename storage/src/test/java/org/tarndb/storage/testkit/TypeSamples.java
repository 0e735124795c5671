package org.tarndb.storage.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Values of one type from {@code type-samples.txt}, which tests take through each interface.
 *
 * @param texts the text forms in UTC, in ascending order
 * @param binaries the forms in PostgreSQL's binary format
 */
public record TypeSamples(String type, List<String> texts, List<byte[]> binaries) {
    /** The types that an extension of the same name defines. */
    private static final List<String> EXTENSIONS = List.of("citext", "hstore");

    public static final String CREATE_EXTENSIONS = EXTENSIONS.stream()
            .map(name -> "CREATE EXTENSION IF NOT EXISTS " + name)
            .collect(joining("; "));

    public static List<TypeSamples> all() {
        Map<String, TypeSamples> types = new LinkedHashMap<>();
        try (InputStream in = Objects.requireNonNull(TypeSamples.class.getResourceAsStream("type-samples.txt"))) {
            new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .forEach(line -> {
                        String[] fields = line.split("\t", -1);
                        TypeSamples samples = types.computeIfAbsent(
                                fields[0], type -> new TypeSamples(type, new ArrayList<>(), new ArrayList<>()));
                        samples.texts.add(fields[1]);
                        samples.binaries.add(HexFormat.of().parseHex(fields[2]));
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.copyOf(types.values());
    }

    /** Returns the statements that create the table {@code samples}. It has a column for each type, and a row of NULLs. */
    public static List<String> createTable() {
        List<TypeSamples> all = all();
        String columns = all.stream()
                .map(samples -> '"' + samples.type + "\" " + samples.type)
                .collect(joining(", "));
        int count = all.stream().mapToInt(samples -> samples.texts.size()).max().orElseThrow();
        String rows = IntStream.rangeClosed(0, count)
                .mapToObj(id ->
                        all.stream().map(samples -> samples.literal(id)).collect(joining(", ", "(" + id + ", ", ")")))
                .collect(joining(", "));
        return List.of(
                CREATE_EXTENSIONS,
                "CREATE TABLE samples (id int PRIMARY KEY, " + columns + ")",
                "INSERT INTO samples VALUES " + rows);
    }

    public boolean isBuiltIn() {
        return !EXTENSIONS.contains(type);
    }

    /** Returns a value as an untyped literal, or NULL if the index is too high. */
    public String literal(int index) {
        return index < texts.size() ? "'" + texts.get(index).replace("'", "''") + "'" : "NULL";
    }

    @Override
    public String toString() {
        return type;
    }
}
