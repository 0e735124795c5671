package org.tarndb.parser.build;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.statement.AlterDefaultPrivileges;
import org.tarndb.parser.ast.statement.AlterOwner;
import org.tarndb.parser.ast.statement.AlterUser;
import org.tarndb.parser.ast.statement.ChangeMembership;
import org.tarndb.parser.ast.statement.ChangePolicy;
import org.tarndb.parser.ast.statement.ChangePrivileges;
import org.tarndb.parser.ast.statement.CreateUser;
import org.tarndb.parser.ast.statement.DatabaseStatement;
import org.tarndb.parser.ast.statement.DropOwned;
import org.tarndb.parser.ast.statement.DropUser;
import org.tarndb.parser.ast.statement.LargeObjectStatement;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.ReassignOwned;
import org.tarndb.parser.ast.statement.SetVariable;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.UserOptions;
import org.tarndb.parser.grammar.TarnParser;
import org.tarndb.parser.grammar.TarnParserBaseVisitor;

/** Builder for the statements on users, databases and privileges. CURRENT_USER and its synonyms become identifiers. */
final class UserBuilder extends TarnParserBaseVisitor<Statement> {

    private static final Set<String> SUPPORTED =
            Set.of("superuser", "login", "inherit", "createdb", "createrole", "bypassrls", "replication");

    private final AstBuilder builders;
    private final NameBuilder names;
    private final RoutineBuilder routines;
    private final SourceText source;

    UserBuilder(AstBuilder builders) {
        this.builders = builders;
        this.names = builders.names;
        this.routines = builders.routines();
        this.source = builders.source;
    }

    @Override
    public Statement visitCreateUser(TarnParser.CreateUserContext context) {
        Position position = source.position(context);
        return new CreateUser(
                word(context.identifier()),
                options(context.userOption(), context.USER() != null, position),
                users(context.inRoles),
                users(context.members),
                position);
    }

    @Override
    public Statement visitAlterUser(TarnParser.AlterUserContext context) {
        Position position = source.position(context);
        return new AlterUser(
                word(context.userName()),
                options(context.userOption(), null, position),
                names.optional(context.identifier()),
                position);
    }

    private UserOptions options(
            List<TarnParser.UserOptionContext> options, @Nullable Boolean defaultLogin, Position position) {
        Map<String, Boolean> attributes = new HashMap<>();
        String password = null;
        for (TarnParser.UserOptionContext option : options) {
            String word = option.PASSWORD() == null ? word(option).text() : "password";
            String attribute = word.replaceFirst("^no", "");
            if (option.PASSWORD() != null) {
                password = option.STRING() == null ? "" : LiteralBuilder.unquote(option.STRING());

            } else if (!SUPPORTED.contains(attribute)) {
                throw source.error(option, "unrecognized role option \"" + word + "\"", null);
            }
            if (attributes.put(attribute, attribute.equals(word)) != null) {
                throw source.error(option, "conflicting or redundant options", null);
            }
        }
        return new UserOptions(
                attributes.get("superuser"),
                attributes.containsKey("login") ? attributes.get("login") : defaultLogin,
                password,
                attributes.get("createdb"),
                attributes.get("createrole"),
                attributes.get("inherit"),
                attributes.get("bypassrls"),
                attributes.get("replication"),
                position);
    }

    @Override
    public Statement visitDropUser(TarnParser.DropUserContext context) {
        return new DropUser(words(context.identifier()), context.ifExists() != null, source.position(context));
    }

    @Override
    public Statement visitChangeMembership(TarnParser.ChangeMembershipContext context) {
        Map<String, Boolean> options = new TreeMap<>();
        if (context.identifier() != null) {
            options.put(membershipOption(context.identifier()), false);
        }
        context.membershipOption().forEach(option -> options.put(membershipOption(option), option.FALSE_() == null));
        return new ChangeMembership(
                context.REVOKE() != null,
                words(context.roles.userName()),
                words(context.members.userName()),
                options,
                context.userName() == null ? null : word(context.userName()),
                StatementBuilder.behavior(context.dropBehavior()),
                source.position(context));
    }

    private String membershipOption(ParserRuleContext context) {
        String name = word(context).text();
        if (!Set.of("admin", "inherit", "set").contains(name)) {
            throw source.error(context, "unrecognized role option \"" + name + "\"", null);
        }
        return name;
    }

    @Override
    public Statement visitCreateDatabase(TarnParser.CreateDatabaseContext context) {
        return new DatabaseStatement.CreateDatabase(
                word(context.identifier()), options(context.databaseOption()), source.position(context));
    }

    @Override
    public Statement visitAlterDatabase(TarnParser.AlterDatabaseContext context) {
        return new DatabaseStatement.AlterDatabase(
                word(context.identifier()),
                context.RENAME() == null ? null : word(context.userName()),
                context.OWNER() == null ? null : word(context.userName()),
                context.defaultSetting() == null ? null : setting(context.defaultSetting()),
                options(context.databaseOption()),
                source.position(context));
    }

    @Override
    public Statement visitAlterUserSetting(TarnParser.AlterUserSettingContext context) {
        return new DatabaseStatement.AlterUserSetting(
                context.userName() == null ? null : word(context.userName()),
                names.optional(context.identifier()),
                setting(context.defaultSetting()),
                source.position(context));
    }

    private SetVariable setting(TarnParser.DefaultSettingContext context) {
        return (SetVariable)
                context.getChild(0).accept(context.setRole() == null ? new StatementBuilder(builders) : this);
    }

    @Override
    public Statement visitCommentOnShared(TarnParser.CommentOnSharedContext context) {
        return new DatabaseStatement.CommentOnShared(
                context.ROLE() != null,
                word(context.identifier()),
                context.STRING() == null ? "" : LiteralBuilder.unquote(context.STRING()),
                source.position(context));
    }

    private Map<String, String> options(List<TarnParser.DatabaseOptionContext> contexts) {
        Map<String, String> options = new TreeMap<>();
        for (TarnParser.DatabaseOptionContext option : contexts) {
            String value = option.label() != null
                    ? word(option.label()).text()
                    : option.STRING() != null
                            ? LiteralBuilder.unquote(option.STRING())
                            : (option.MINUS() == null ? "" : "-")
                                    + option.EXACT_NUMBER().getText();
            if (!option.getStop().getText().equalsIgnoreCase("default")
                    && options.put(word(option).text() + (option.LIMIT() == null ? "" : "_limit"), value) != null) {
                throw source.error(option, "conflicting or redundant options", null);
            }
        }
        return options;
    }

    @Override
    public Statement visitDropDatabase(TarnParser.DropDatabaseContext context) {
        return new DatabaseStatement.DropDatabase(
                word(context.identifier()),
                context.ifExists() != null,
                context.FORCE() != null,
                source.position(context));
    }

    private List<Identifier> users(List<TarnParser.UserNamesContext> lists) {
        return lists.stream().flatMap(list -> words(list.userName()).stream()).toList();
    }

    @Override
    public Statement visitAlterOwner(TarnParser.AlterOwnerContext context) {
        return new AlterOwner(
                DdlBuilder.objectType(context.getChild(1)),
                names.qualified(context.qualifiedName()),
                context.ifExists() != null,
                word(context.userName()),
                source.position(context));
    }

    @Override
    public Statement visitReassignOwned(TarnParser.ReassignOwnedContext context) {
        return new ReassignOwned(
                words(context.userNames().userName()), word(context.userName()), source.position(context));
    }

    @Override
    public Statement visitDropOwned(TarnParser.DropOwnedContext context) {
        return new DropOwned(
                words(context.userNames().userName()),
                StatementBuilder.behavior(context.dropBehavior()),
                source.position(context));
    }

    @Override
    public Statement visitChangePrivileges(TarnParser.ChangePrivilegesContext context) {
        TarnParser.GrantTargetContext target = context.grantTarget();
        ChangePrivileges change = new ChangePrivileges(
                context.REVOKE() != null,
                onObjects(context.privileges()),
                onColumns(context.privileges()),
                target.LARGE() == null ? type(target) : ObjectType.TABLE,
                target.ALL() != null,
                names(target),
                words(context.userNames().userName()),
                context.OPTION() != null,
                StatementBuilder.behavior(context.dropBehavior()),
                source.position(context));
        return target.LARGE() == null
                ? change
                : new LargeObjectStatement.ChangeLargeObjectPrivileges(
                        target.EXACT_NUMBER().stream().map(this::oid).toList(), change, change.position());
    }

    @Override
    public Statement visitLargeObjectStatement(TarnParser.LargeObjectStatementContext context) {
        long oid = oid(context.EXACT_NUMBER());
        if (context.ALTER() != null) {
            return new LargeObjectStatement.AlterLargeObject(oid, word(context.userName()), source.position(context));
        }
        String text = context.STRING() == null ? "" : LiteralBuilder.unquote(context.STRING());
        return new LargeObjectStatement.CommentOnLargeObject(
                oid, text.isEmpty() ? null : text, source.position(context));
    }

    private long oid(TerminalNode number) {
        try {
            return Integer.toUnsignedLong(Integer.parseUnsignedInt(number.getText()));
        } catch (NumberFormatException e) {
            throw source.error(number.getSymbol(), "invalid OID of a large object", null);
        }
    }

    @Override
    public Statement visitAlterDefaultPrivileges(TarnParser.AlterDefaultPrivilegesContext context) {
        TarnParser.FutureObjectsContext objects = context.futureObjects();
        ObjectType type = switch (objects.getText().toUpperCase(Locale.ROOT)) {
            case "TABLES" -> ObjectType.TABLE;
            case "SEQUENCES" -> ObjectType.SEQUENCE;
            case "FUNCTIONS", "ROUTINES" -> ObjectType.FUNCTION;
            case "SCHEMAS" -> ObjectType.SCHEMA;
            case "TYPES", "LARGEOBJECTS" ->
                throw source.unsupported(objects, "a default privilege on types or large objects");
            default -> throw source.error(objects, "syntax error at or near \"" + objects.getText() + "\"", null);
        };
        return new AlterDefaultPrivileges(
                context.creators() == null
                        ? List.of()
                        : words(context.creators().userNames().userName()),
                new ChangePrivileges(
                        context.REVOKE() != null,
                        onObjects(context.privileges()),
                        onColumns(context.privileges()),
                        type,
                        true,
                        context.inSchemas() == null
                                ? List.of()
                                : words(context.inSchemas().identifier()).stream()
                                        .map(QualifiedName::of)
                                        .toList(),
                        words(context.userNames().userName()),
                        context.OPTION() != null,
                        StatementBuilder.behavior(context.dropBehavior()),
                        source.position(context)),
                source.position(context));
    }

    private List<Identifier> onObjects(TarnParser.PrivilegesContext context) {
        return words(context.privilege().stream()
                .filter(privilege -> privilege.identifierList() == null)
                .toList());
    }

    private List<ChangePrivileges.OnColumns> onColumns(TarnParser.PrivilegesContext context) {
        Position position = source.position(context);
        return context.identifierList() != null
                ? List.of(new ChangePrivileges.OnColumns(null, names.list(context.identifierList()), position))
                : context.privilege().stream()
                        .filter(privilege -> privilege.identifierList() != null)
                        .map(privilege -> new ChangePrivileges.OnColumns(
                                word(privilege), names.list(privilege.identifierList()), position))
                        .toList();
    }

    @Override
    public Statement visitChangePolicy(TarnParser.ChangePolicyContext context) {
        String mode = context.kind == null ? "permissive" : word(context.kind).text();
        if (!Set.of("permissive", "restrictive").contains(mode)) {
            throw source.error(context.kind, "unrecognized row security option \"" + mode + "\"", null);
        }
        TarnParser.PolicyClausesContext clauses = context.policyClauses();
        return new ChangePolicy(
                ChangePolicy.Action.valueOf(context.getStart().getText().toUpperCase(Locale.ROOT)),
                word(context.name),
                names.qualified(context.qualifiedName()),
                context.ifExists() != null,
                mode.equals("restrictive"),
                context.command == null ? "ALL" : context.command.getText().toUpperCase(Locale.ROOT),
                clauses == null || clauses.TO() == null
                        ? List.of()
                        : words(clauses.userNames().userName()),
                clauses == null || clauses.using == null ? null : builders.expressions.expression(clauses.using),
                clauses == null || clauses.check == null ? null : builders.expressions.expression(clauses.check),
                names.optional(context.newName),
                source.position(context));
    }

    private List<QualifiedName> names(TarnParser.GrantTargetContext target) {
        if (target.routineKind() != null) {
            return routines.names(target.routineName());
        }
        return target.identifier().isEmpty()
                ? names.qualified(target.qualifiedName())
                : words(target.identifier()).stream().map(QualifiedName::of).toList();
    }

    private static ObjectType type(TarnParser.GrantTargetContext context) {
        if (context.ALL() != null) {
            return ObjectType.valueOf(
                    context.getChild(1).getText().toUpperCase(Locale.ROOT).replaceFirst("S$", ""));
        }
        return context.getChild(0) == context.qualifiedName(0)
                ? ObjectType.TABLE
                : DdlBuilder.objectType(context.getChild(0));
    }

    /** Rewrites {@code SET ROLE x} as {@code SET role = 'x'}, and SET SESSION AUTHORIZATION likewise. */
    @Override
    public Statement visitSetRole(TarnParser.SetRoleContext context) {
        Position position = source.position(context);
        Expression value = context.DEFAULT() != null
                ? new DefaultValue(position)
                : new Literal.StringLiteral(
                        context.STRING() == null
                                ? word(context.identifier()).text()
                                : LiteralBuilder.unquote(context.STRING()),
                        position);
        return new SetVariable(
                QualifiedName.of(
                        new Identifier(context.ROLE() != null ? "role" : "session_authorization", false, position)),
                context.LOCAL() != null,
                List.of(value),
                position);
    }

    private Identifier word(ParserRuleContext context) {
        return names.identifier(context.getStart());
    }

    private List<Identifier> words(List<? extends ParserRuleContext> contexts) {
        return contexts.stream().map(this::word).toList();
    }
}
