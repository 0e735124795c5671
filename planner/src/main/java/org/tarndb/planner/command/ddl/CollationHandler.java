package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.CreateCollation;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.RefreshCollation;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.SettingValues;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.Notice;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.storage.catalog.CollationDef;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeOids;

/** The handler of collations, with CREATE COLLATION and ALTER COLLATION REFRESH VERSION. */
public final class CollationHandler extends ObjectHandler<CollationDef> {
    private static final Set<String> OPTIONS =
            Set.of("provider", "locale", "lc_collate", "lc_ctype", "deterministic", "rules", "version");

    private static final Map<String, String> PROVIDERS = Map.of("icu", Collation.ICU, "libc", "c", "builtin", "b");

    /** The supported pairs of LC_COLLATE and LC_CTYPE. */
    private static final String LIBRARY_LOCALES = "(C|POSIX) (C|POSIX)|C\\.(?i:utf-?8) C\\.(?i:utf-?8)";

    CollationHandler() {
        super(ObjectKind.COLLATION, CollationDef.class);
    }

    public static void create(DdlContext ddl, CreateCollation node) {
        ObjectName name = ddl.nameForCreate(node.name(), false);
        Collation source = node.from() == null ? define(node) : ddl.names().requireCollation(node.from());
        if (node.from() == null && source.isIcu()) {
            validateLanguage(source.locale(), ddl.session().services());
        }
        if (source.isDefault()) {
            throw errorAt(node, ErrorCode.INVALID_OBJECT_DEFINITION, "collation \"default\" cannot be copied");
        } else if (node.ifNotExists() && !ddl.schema().tryReserveName(Namespace.COLLATION, name)) {
            ddl.skipExisting(ErrorCode.DUPLICATE_OBJECT, "collation \"" + name.name() + "\"");
        } else {
            ddl.own(ddl.schema()
                    .createObject(id ->
                            new CollationDef(source.withName(TypeOids.ofObject(id), name.schema(), name.name()))));
        }
    }

    /** Reports a language tag that would get the root order, at the level that {@code icu_validation_level} sets. */
    public static void validateLanguage(String tag, SessionServices session) {
        String language = tag.split("-", 2)[0];
        String level = String.valueOf(session.setting("icu_validation_level"));
        if (level.equals("disabled") || Collation.icu().locales().contains(language)) {
            return;
        }
        String message = "ICU locale \"" + tag + "\" has unknown language \"" + language + "\"";
        String hint = "To disable ICU locale validation, set the parameter \"icu_validation_level\" to \"disabled\".";
        if (level.equals("error")) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, message).withHint(hint);
        }
        session.notice(new Notice(
                Notice.Severity.valueOf(level.replaceFirst("\\d", "").toUpperCase(Locale.ROOT)),
                ErrorCode.INVALID_PARAMETER_VALUE.sqlState(),
                message,
                null,
                hint));
    }

    /** Returns a collation without a name. Ignores VERSION, because each column and index records its own. */
    private static Collation define(CreateCollation node) {
        Map<String, String> options = node.options();
        for (String option : options.keySet()) {
            if (!OPTIONS.contains(option)) {
                throw errorAt(node, ErrorCode.SYNTAX_ERROR, "collation attribute \"" + option + "\" not recognized");
            } else if (option.startsWith("lc_") && options.containsKey("locale")) {
                throw errorAt(node, ErrorCode.SYNTAX_ERROR, "conflicting or redundant options");
            }
        }
        String providerName = options.getOrDefault("provider", "libc").toLowerCase(Locale.ROOT);
        String provider = PROVIDERS.get(providerName);
        if (provider == null) {
            throw errorAt(
                    node, ErrorCode.INVALID_OBJECT_DEFINITION, "unrecognized collation provider: " + providerName);
        }
        boolean icu = provider.equals(Collation.ICU);
        boolean separate = providerName.equals("libc") && !options.containsKey("locale");
        String locale = require(node, separate ? "lc_collate" : "locale");
        String characters = separate ? require(node, "lc_ctype") : locale;
        boolean deterministic =
                SettingValues.parseBoolean("deterministic", options.getOrDefault("deterministic", "on"));
        if (!icu && !deterministic) {
            throw StatementErrors.unsupported("a nondeterministic collation with provider " + providerName, node);
        } else if (!icu && options.containsKey("rules")) {
            throw errorAt(
                    node,
                    ErrorCode.INVALID_OBJECT_DEFINITION,
                    "ICU rules cannot be specified unless locale provider is ICU");
        } else if (!icu
                && !(locale + " " + characters)
                        .matches(providerName.equals("libc") ? LIBRARY_LOCALES : "(C|C\\.UTF-?8) .*")) {
            throw StatementErrors.unsupported("locale \"" + locale + "\" of provider " + providerName, node)
                    .withHint("Use provider = icu, whose order differs slightly from that of the C library.");
        }
        String tag = icu ? Collation.icu().canonicalize(locale) : locale;
        return new Collation(1, "", "", provider, tag, options.getOrDefault("rules", ""), !deterministic, "", false)
                .current();
    }

    private static String require(CreateCollation node, String option) {
        String value = node.options().get(option);
        if (value == null) {
            throw errorAt(node, ErrorCode.INVALID_OBJECT_DEFINITION, "parameter \"" + option + "\" must be specified");
        }
        return value;
    }

    /** Changes the version in {@code pg_collation}. Columns and indexes keep theirs until they are rebuilt. */
    public static void refresh(DdlContext ddl, RefreshCollation node) {
        Collation named = ddl.names().requireCollation(node.name());
        Collation old = named.isUserDefined()
                ? ((CollationDef) Objects.requireNonNull(ddl.lock(node.name(), ObjectType.COLLATION, false)))
                        .definition()
                : named;
        if (old.isOutdated()) {
            ddl.notice("changing version from " + old.version() + " to " + named.version());
            ddl.schema().replaceObject(new CollationDef(old.current()));
        } else {
            ddl.notice("version has not changed");
        }
    }

    @Override
    boolean exists(NameResolver names, QualifiedName name) {
        return names.findCollation(name) != null;
    }

    @Override
    SchemaObject resolve(NameResolver names, QualifiedName name) {
        Collation found = names.requireCollation(name);
        if (!found.isUserDefined()) {
            throw StatementErrors.unsupported("dropping or altering the built-in collation \"" + name + "\"", name);
        }
        return Objects.requireNonNull(names.catalog().object(new CollationDef(found).id()));
    }

    @Override
    void dump(CollationDef object, DdlScript script) {
        Collation collation = object.definition();
        script.create(
                object,
                "CREATE COLLATION " + DdlGenerator.name(object) + " (provider = "
                        + (collation.isIcu() ? "icu" : collation.provider().equals("b") ? "builtin" : "libc")
                        + ", locale = " + SqlType.TEXT.literal(collation.locale())
                        + (collation.nondeterministic() ? ", deterministic = false" : "")
                        + (collation.rules().isEmpty() ? "" : ", rules = " + SqlType.TEXT.literal(collation.rules()))
                        + ")");
    }
}
