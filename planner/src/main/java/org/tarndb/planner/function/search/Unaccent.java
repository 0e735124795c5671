package org.tarndb.planner.function.search;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.tarndb.storage.type.ResultSize;

/** The rules of the dictionary {@code unaccent}. */
final class Unaccent {
    private static final Map<Integer, String> REPLACEMENTS = load();

    private Unaccent() {}

    static String apply(String text, Runnable poll) {
        StringBuilder result = new StringBuilder();
        text.codePoints().forEach(codePoint -> {
            poll.run();
            String replacement = codePoint < 0x80 ? null : REPLACEMENTS.get(codePoint);
            if (replacement == null) {
                result.appendCodePoint(codePoint);
            } else {
                ResultSize.append(result, replacement);
            }
        });
        return result.toString();
    }

    private static Map<Integer, String> load() {
        String table;
        try (InputStream in = Objects.requireNonNull(Unaccent.class.getResourceAsStream("unaccent.txt"))) {
            table = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<Integer, String> replacements = new HashMap<>();
        for (String item : table.replaceAll("(?m)^//.*", "").strip().split("\\s+", -1)) {
            String[] sides = item.split("=", 2);
            if (sides.length == 2) {
                sides[0].codePoints().forEach(codePoint -> replacements.put(codePoint, sides[1].replace('_', ' ')));
                continue;
            }
            String[] bounds = item.split("-", 2);
            for (int c = Integer.parseInt(bounds[0], 16); c <= Integer.parseInt(bounds[bounds.length - 1], 16); c++) {
                StringBuilder base = new StringBuilder();
                Normalizer.normalize(Character.toString(c), Normalizer.Form.NFKD)
                        .codePoints()
                        .filter(part -> Character.getType(part) != Character.NON_SPACING_MARK
                                && Character.getType(part) != Character.ENCLOSING_MARK)
                        .forEach(base::appendCodePoint);
                replacements.put(c, base.toString());
            }
        }
        return replacements;
    }
}
