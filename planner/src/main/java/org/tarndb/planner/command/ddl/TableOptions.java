package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.Unsupported.errorAt;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.planner.analyzer.SettingText;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The options of a table as a statement writes them. */
final class TableOptions {
    private TableOptions() {}

    /**
     * Returns the unvalidated value of each table option, with null for DEFAULT.
     *
     * @throws TarnException UNDEFINED_OBJECT for an unknown option; INVALID_DEFINITION for a duplicate option
     */
    static Map<TableOption, @Nullable String> parse(List<Option> nodes) {
        Map<TableOption, @Nullable String> options = new EnumMap<>(TableOption.class);
        for (Option node : nodes) {
            TableOption option = TableOption.named(node.name().text());
            if (options.containsKey(option)) {
                throw errorAt(
                        node, ErrorCode.INVALID_DEFINITION, "option \"" + node.name() + "\" specified more than once");
            }
            options.put(option, SettingText.of(node.name().text(), node.value()));
        }
        return options;
    }

    /** Returns the validated options of a new table by name. */
    static SortedMap<String, String> ofNewTable(List<Option> nodes) {
        SortedMap<String, String> options = new TreeMap<>();
        parse(nodes).forEach((option, value) -> {
            if (value != null) {
                options.put(option.name(), option.check(value));
            }
        });
        return options;
    }
}
