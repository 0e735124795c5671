package org.tarndb.txn.check;

import java.util.ArrayList;
import java.util.List;

/**
 * The findings of a {@link DirectoryCheck}, one message per item.
 *
 * @param checked the items that passed
 * @param notes harmless findings, such as an incomplete last write
 * @param problems the corruption found, with file and offset where known
 */
public record CheckReport(List<String> checked, List<String> notes, List<String> problems) {
    public CheckReport {
        checked = List.copyOf(checked);
        notes = List.copyOf(notes);
        problems = List.copyOf(problems);
    }

    public boolean isSound() {
        return problems.isEmpty();
    }

    static final class Builder {
        private final List<String> checked = new ArrayList<>();
        private final List<String> notes = new ArrayList<>();
        private final List<String> problems = new ArrayList<>();

        void checked(String line) {
            checked.add(line);
        }

        void note(String line) {
            notes.add(line);
        }

        void problem(String line) {
            problems.add(line);
        }

        CheckReport build() {
            return new CheckReport(checked, notes, problems);
        }
    }
}
