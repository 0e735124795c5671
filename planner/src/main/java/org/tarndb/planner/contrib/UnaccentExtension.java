package org.tarndb.planner.contrib;

import java.util.List;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.search.Dictionary;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.RegconfigType;

/** The extension {@code unaccent}. Its rules are fixed, so its functions are immutable and can be indexed. */
public final class UnaccentExtension extends BundledExtension {

    public UnaccentExtension() {
        super("unaccent", "1.1", "Removal of diacritics from text");
    }

    @Override
    public void declare(Declarations d) {
        d.scalar(
                "unaccent(text) -> text",
                "Removes diacritics, and spells out ligatures.",
                a -> apply(RegconfigType.UNACCENT, a.text(0), a));
        d.scalar(
                "unaccent(dictionary regdictionary, text) -> text",
                "Applies a dictionary, which is usually `unaccent`.",
                a -> apply((NamedOid) a.value(0), a.text(1), a));
    }

    private static String apply(NamedOid dictionary, String text, Arguments a) {
        List<String> lexemes = Dictionary.lexize(dictionary, text, a::checkCancelled);
        return lexemes == null || lexemes.isEmpty() ? text : lexemes.get(0);
    }
}
