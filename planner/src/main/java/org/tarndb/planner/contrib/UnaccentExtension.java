package org.tarndb.planner.contrib;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ResultSize;

/** The extension {@code unaccent}. Its rules are fixed, so its functions are immutable and can be indexed. */
public final class UnaccentExtension extends BundledExtension {

    private static final class Rules {
        static final Map<Integer, String> REPLACEMENTS = load();
    }

    public UnaccentExtension() {
        super("unaccent", "1.1", "Removal of diacritics from text");
    }

    @Override
    public void declare(Declarations d) {
        d.scalar("unaccent(text) -> text", "Removes diacritics, and spells out ligatures.", a -> unaccent(a, 0));
        d.scalar("unaccent(dictionary text, text) -> text", "The same, for the dictionary `unaccent`.", a -> {
            if (!a.text(0).matches("(.+\\.)?\"?unaccent\"?")) {
                throw new TarnException(
                        ErrorCode.UNDEFINED_OBJECT, "text search dictionary \"" + a.text(0) + "\" does not exist");
            }
            return unaccent(a, 1);
        });
    }

    private static String unaccent(Arguments a, int index) {
        StringBuilder result = new StringBuilder();
        a.text(index).codePoints().forEach(codePoint -> {
            String replacement = codePoint < 0x80 ? null : Rules.REPLACEMENTS.get(codePoint);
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
        try (InputStream in = Objects.requireNonNull(UnaccentExtension.class.getResourceAsStream("unaccent.txt"))) {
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
