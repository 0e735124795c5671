package org.tarndb.planner.command.plpgsql;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.plpgsql.PlStatement;
import org.tarndb.parser.ast.plpgsql.Sql;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.Notice;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.SqlType;

/** The compiler for RAISE, ASSERT and GET DIAGNOSTICS. */
record ErrorSteps(BlockScope scope) {
    private static final Set<String> OPTIONS =
            Set.of("errcode", "message", "detail", "hint", "column", "constraint", "datatype", "table", "schema");

    private static final TarnException.Subject NO_SUBJECT = new TarnException.Subject(null, null, null, null);

    Step raise(PlStatement.Raise node) {
        Identifier condition = node.condition();
        if (condition == null && node.format() == null && node.options().isEmpty()) {
            if (node.level() != null) {
                throw errorAt(node, ErrorCode.SYNTAX_ERROR, "RAISE " + node.level() + " requires a message");
            }
            return Step.of(ErrorSteps::rethrow);
        }
        if (condition != null) {
            StatementErrors.locate(condition, () -> Conditions.states(condition.text()));
        }
        List<Map.Entry<String, Function<Frame, @Nullable String>>> parts = new ArrayList<>();
        if (node.format() != null) {
            parts.add(Map.entry("message", message(node, node.format())));
        }
        if (condition != null) {
            parts.add(Map.entry("errcode", frame -> condition.text()));
        }
        for (Map.Entry<Identifier, Sql> option : node.options()) {
            if (!OPTIONS.contains(option.getKey().text())) {
                throw errorAt(
                        option.getKey(),
                        ErrorCode.SYNTAX_ERROR,
                        "unrecognized RAISE option \"" + option.getKey() + "\"");
            }
            parts.add(Map.entry(option.getKey().text(), scope.text(option.getValue())));
        }
        Notice.Severity severity =
                node.level() == null || node.level().equals("EXCEPTION") ? null : Notice.Severity.valueOf(node.level());
        return Step.of(frame -> {
            Map<String, String> values = new HashMap<>();
            for (Map.Entry<String, Function<Frame, @Nullable String>> part : parts) {
                if (values.put(
                                part.getKey(),
                                BlockScope.notNull(part.getValue().apply(frame), "RAISE statement option"))
                        != null) {
                    throw new TarnException(
                            ErrorCode.SYNTAX_ERROR,
                            "RAISE option already specified: " + part.getKey().toUpperCase(Locale.ROOT));
                }
            }
            report(severity, values, frame);
        });
    }

    private static void rethrow(Frame frame) {
        Frame.Caught caught = requireCaught(frame, "RAISE without parameters");
        frame.location = caught.location();
        frame.sql = caught.sql();
        throw caught.error();
    }

    private static Frame.Caught requireCaught(Frame frame, String statement) {
        if (frame.caught == null) {
            throw new TarnException(
                    ErrorCode.NO_ACTIVE_HANDLER, statement + " cannot be used outside an exception handler");
        }
        return frame.caught;
    }

    private Function<Frame, @Nullable String> message(PlStatement.Raise node, String format) {
        List<StringBuilder> texts = new ArrayList<>(List.of(new StringBuilder()));
        for (int i = 0; i < format.length(); i++) {
            if (format.charAt(i) == '%' && !format.startsWith("%%", i)) {
                texts.add(new StringBuilder());
            } else {
                texts.get(texts.size() - 1).append(format.charAt(i));
                i += format.charAt(i) == '%' ? 1 : 0;
            }
        }
        int missing = texts.size() - 1 - node.arguments().size();
        if (missing != 0) {
            throw errorAt(
                    node,
                    ErrorCode.SYNTAX_ERROR,
                    "too " + (missing > 0 ? "few" : "many") + " parameters specified for RAISE");
        }
        List<Function<Frame, @Nullable String>> arguments =
                node.arguments().stream().map(scope::text).toList();
        return frame -> {
            StringBuilder message = new StringBuilder(texts.get(0));
            for (int i = 0; i < arguments.size(); i++) {
                ResultSize.append(
                        message, Objects.requireNonNullElse(arguments.get(i).apply(frame), "<NULL>"));
                message.append(texts.get(i + 1));
            }
            return message.toString();
        };
    }

    /** Sends a notice, or throws an error if the severity is null. */
    private static void report(Notice.@Nullable Severity severity, Map<String, String> values, Frame frame) {
        String condition = values.get("errcode");
        String state =
                condition == null ? "00000" : Conditions.states(condition).get(0);
        if (state.equals("00000")) {
            state = severity == null ? ErrorCode.RAISE_EXCEPTION.sqlState() : severity.sqlState();
        }
        String message = values.getOrDefault("message", Objects.requireNonNullElse(condition, state));
        if (severity != null) {
            frame.session()
                    .services()
                    .notice(new Notice(severity, state, message, values.get("detail"), values.get("hint")));
            return;
        }
        throw new TarnException(ErrorCode.RAISE_EXCEPTION, message)
                .withSqlState(state)
                .withDetail(values.get("detail"))
                .withHint(values.get("hint"))
                .withSubject(new TarnException.Subject(
                        values.get("schema"),
                        values.get("table"),
                        values.get("column"),
                        values.get("constraint"),
                        values.get("datatype")));
    }

    Step assertion(PlStatement.Assert node) {
        Predicate<Frame> condition = scope.condition(node.condition());
        Function<Frame, @Nullable String> message = node.message() == null ? frame -> null : scope.text(node.message());
        return Step.of(frame -> {
            if (PlPgSql.isOn(frame.session().services().setting("plpgsql.check_asserts")) && !condition.test(frame)) {
                throw new TarnException(
                        ErrorCode.ASSERT_FAILURE, Objects.requireNonNullElse(message.apply(frame), "assertion failed"));
            }
        });
    }

    Step diagnostics(PlStatement.Diagnostics node, long routineOid) {
        List<Consumer<Frame>> assignments = new ArrayList<>();
        for (Map.Entry<QualifiedName, Identifier> entry : node.items()) {
            if (Target.isRow(entry.getKey(), scope)) {
                throw errorAt(
                        entry.getKey(), ErrorCode.SYNTAX_ERROR, "\"" + entry.getKey() + "\" is not a scalar variable");
            }
            Target target = Target.of(entry.getKey(), scope);
            Identifier name = entry.getValue();
            Function<Frame, @Nullable Object> item = node.stacked()
                    ? stacked(name)
                    : switch (name.text()) {
                        case "row_count" -> frame -> frame.rowCount;
                        case "pg_routine_oid" -> frame -> routineOid;
                        case "pg_context" -> frame -> frame.withCallers(frame.describe());
                        default -> throw unknownItem(name, "CURRENT");
                    };
            assignments.add(frame -> {
                Object value = Objects.requireNonNullElse(item.apply(frame), "");
                target.assign(frame, value, value instanceof Long ? SqlType.BIGINT : SqlType.TEXT, null);
            });
        }
        return Step.of(frame -> assignments.forEach(assignment -> assignment.accept(frame)));
    }

    private static Function<Frame, @Nullable Object> stacked(Identifier name) {
        Function<TarnException, @Nullable String> field = switch (name.text()) {
            case "returned_sqlstate" -> TarnException::sqlState;
            case "message_text" -> TarnException::primaryMessage;
            case "pg_exception_detail" -> TarnException::detail;
            case "pg_exception_hint" -> TarnException::hint;
            case "pg_exception_context" -> TarnException::context;
            case "schema_name" -> error -> subject(error).schema();
            case "table_name" -> error -> subject(error).table();
            case "column_name" -> error -> subject(error).column();
            case "constraint_name" -> error -> subject(error).constraint();
            case "pg_datatype_name" -> error -> subject(error).dataType();
            default -> throw unknownItem(name, "STACKED");
        };
        return frame -> {
            Frame.Caught caught = requireCaught(frame, "GET STACKED DIAGNOSTICS");
            return field.apply(
                    name.text().equals("pg_exception_context")
                            ? caught.error()
                                    .withContext(frame.withCallers(frame.describe(caught.location(), caught.sql())))
                            : caught.error());
        };
    }

    private static TarnException.Subject subject(TarnException error) {
        return Objects.requireNonNullElse(error.subject(), NO_SUBJECT);
    }

    private static TarnException unknownItem(Identifier name, String area) {
        return errorAt(name, ErrorCode.SYNTAX_ERROR, "GET " + area + " DIAGNOSTICS has no item \"" + name + "\"");
    }
}
