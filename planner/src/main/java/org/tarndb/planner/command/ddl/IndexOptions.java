package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.planner.analyzer.SettingValues;
import org.tarndb.storage.catalog.IndexOption;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.job.JobSettings;

/** Parser for the options of an index build. */
final class IndexOptions {
    private IndexOptions() {}

    /**
     * Returns the settings for a new build.
     *
     * @throws TarnException if an option is invalid; INVALID_DEFINITION if it requires ONLINE and {@code online} is
     *     false
     */
    static JobSettings ofNewIndex(List<Option> options, boolean online) {
        for (Option node : options) {
            if (!online && option(node) == IndexOption.MAX_ROWS_PER_SECOND) {
                throw errorAt(
                                node,
                                ErrorCode.INVALID_DEFINITION,
                                "option \"" + node.name() + "\" requires an ONLINE build")
                        .withHint("Add ONLINE or remove the option.");
            }
        }
        return parseChanges(options).apply(JobSettings.DEFAULT);
    }

    /**
     * Validates options and returns a function that applies them to existing settings.
     *
     * @throws TarnException UNDEFINED_OBJECT for an unknown option; INVALID_PARAMETER_VALUE for an invalid value;
     *     INVALID_DEFINITION for a duplicate option
     */
    static UnaryOperator<JobSettings> parseChanges(List<Option> options) {
        Set<IndexOption> seen = EnumSet.noneOf(IndexOption.class);
        UnaryOperator<JobSettings> change = UnaryOperator.identity();
        for (Option node : options) {
            IndexOption option = option(node);
            if (!seen.add(option)) {
                throw errorAt(
                        node, ErrorCode.INVALID_DEFINITION, "option \"" + node.name() + "\" specified more than once");
            }
            long value = value(option, node);
            UnaryOperator<JobSettings> before = change;
            change = settings -> apply(before.apply(settings), option, value);
        }
        return change;
    }

    private static JobSettings apply(JobSettings settings, IndexOption option, long value) {
        return switch (option) {
            case MAX_ROWS_PER_SECOND -> settings.withMaxRowsPerSecond(value);
            case MEMORY -> settings.withMemoryBytes(value);
        };
    }

    private static IndexOption option(Option node) {
        try {
            return IndexOption.forName(node.name().text());
        } catch (TarnException e) {
            throw withPosition(node, e);
        }
    }

    /** Returns the option's value, or 0 for DEFAULT. */
    private static long value(IndexOption option, Option node) {
        try {
            String text = SettingValues.of(node.name().text(), node.value());
            return text == null ? 0 : Long.parseLong(option.validate(text));
        } catch (TarnException e) {
            throw withPosition(node, e);
        }
    }

    private static TarnException withPosition(Option node, TarnException e) {
        return e.withPosition(node.position().line(), node.position().column());
    }
}
