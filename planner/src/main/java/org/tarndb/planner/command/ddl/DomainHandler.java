package org.tarndb.planner.command.ddl;

import static java.util.Objects.requireNonNull;
import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.statement.AlterDomain;
import org.tarndb.parser.ast.statement.ColumnDefinition;
import org.tarndb.parser.ast.statement.CreateDomain;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.TableConstraint;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.DomainBinder;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.exec.modify.RowExpr;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** The handler of domains, with CREATE DOMAIN and ALTER DOMAIN. */
public final class DomainHandler extends ObjectHandler<DomainDef> {
    DomainHandler() {
        super(ObjectKind.TYPE, DomainDef.class);
    }

    /** The maximum length of a chain of domains over domains. Each definition embeds that of its base. */
    private static final int MAX_DEPTH = 32;

    public static void create(DdlContext ddl, CreateDomain node) {
        ObjectName name = TypeHandler.reserveName(ddl, node.name());
        ColumnDefinition declared = node.value();
        if (declared.identity() != null
                || declared.generatedAs() != null
                || !declared.constraints().stream()
                        .allMatch(constraint -> constraint instanceof TableConstraint.Check
                                || constraint instanceof TableConstraint.NotNull)) {
            throw errorAt(
                    declared,
                    ErrorCode.SYNTAX_ERROR,
                    "a domain can have only a default, NOT NULL and check constraints");
        }
        ColumnDefinitions columns = new ColumnDefinitions(ddl, name);
        ColumnDef typed = columns.withType(new ColumnDef("value", SqlType.UNKNOWN, true, null), declared.type());
        BindContext.checkLimit(
                typed.domain() == null ? 0 : typed.domain().chain().size() + 1, MAX_DEPTH, "nested domains");
        // As in PostgreSQL, the default of a base domain is copied.
        DomainDef base = typed.scalarDomain();
        ColumnDef value = declared.defaultValue() != null
                ? columns.withDefault(typed, declared.defaultValue())
                : typed.withDefault(base == null ? null : base.value().expression());
        DomainDef domain = new DomainDef(ddl.schema().nextId(), name, value, List.of());
        if (declared.nullability() == ColumnDefinition.Nullability.NOT_NULL) {
            Identifier notNullName = declared.constraints().stream()
                    .filter(TableConstraint.NotNull.class::isInstance)
                    .findFirst()
                    .map(TableConstraint::name)
                    .orElse(null);
            domain = domain.withCheck(constraint(ddl, domain, notNullName, null));
        }
        for (TableConstraint constraint : declared.constraints()) {
            if (constraint instanceof TableConstraint.Check check) {
                domain = domain.withCheck(constraint(ddl, domain, check.name(), check.condition()));
            }
        }
        ddl.schema().replaceObject(domain);
        ddl.own(domain);
    }

    /** Defines a check constraint, or NOT NULL if the condition is null. */
    private static CheckDef constraint(
            DdlContext ddl, DomainDef domain, @Nullable Identifier name, @Nullable Expression condition) {
        ConstraintNames names = new ConstraintNames(domain.name(), ddl.catalog());
        domain.checks().forEach(check -> names.reserve(Identifiers.of(check.name())));
        StoredSql sql = DomainDef.NOT_NULL;
        if (condition != null) {
            BindContext context = ddl.newBindContext();
            DomainBinder.binder(domain, context).bindCondition(condition);
            sql = ddl.store(condition, domain.name(), null, context);
        }
        return new CheckDef(
                ddl.schema().nextId(),
                name == null
                        ? names.generate(List.of(), condition == null ? "not_null" : "check")
                        : requireFree(domain, name),
                sql,
                true,
                false);
    }

    private static String requireFree(DomainDef domain, Identifier name) {
        if (domain.checks().stream().anyMatch(check -> check.name().equals(name.text()))) {
            throw errorAt(
                    name,
                    ErrorCode.DUPLICATE_OBJECT,
                    "constraint \"" + name + "\" for " + domain.describe() + " already exists");
        }
        return name.text();
    }

    public static void alter(DdlContext ddl, AlterDomain node) {
        DomainDef domain = (DomainDef) requireNonNull(ddl.lock(node.name(), ObjectType.DOMAIN, false));
        Identifier name =
                node.constraints().isEmpty() ? null : node.constraints().get(0);
        Expression expression = node.expression();
        CheckDef notNull = domain.notNull();
        ddl.schema()
                .replaceObject(
                        switch (node.action()) {
                            case SET_DEFAULT ->
                                domain.withValue(
                                        expression == null
                                                ? domain.value().withDefault(null)
                                                : new ColumnDefinitions(ddl, domain.name())
                                                        .withDefault(domain.value(), expression));
                            case ADD_NOT_NULL ->
                                notNull == null ? validate(ddl, domain, constraint(ddl, domain, name, null)) : domain;
                            case DROP_NOT_NULL -> notNull == null ? domain : domain.withoutPart(notNull.id());
                            case ADD_CHECK -> validate(ddl, domain, constraint(ddl, domain, name, expression));
                            case ADD_CHECK_NOT_VALID ->
                                domain.withCheck(constraint(ddl, domain, name, expression)
                                        .withValidated(false));
                            case DROP_CONSTRAINT ->
                                domain.withoutPart(require(ddl, domain, name).id());
                            case DROP_CONSTRAINT_IF_EXISTS -> dropIfExists(ddl, domain, requireNonNull(name));
                            case RENAME_CONSTRAINT ->
                                domain.withCheck(require(ddl, domain, name)
                                        .withName(requireFree(
                                                domain, node.constraints().get(1))));
                            case VALIDATE_CONSTRAINT -> {
                                CheckDef check = require(ddl, domain, name);
                                ddl.schema().runAsOwner(domain, () -> validate(ddl, domain, check));
                                yield domain.withCheck(check.withValidated(true));
                            }
                        });
    }

    private static CheckDef require(DdlContext ddl, DomainDef domain, @Nullable Identifier name) {
        long id = ObjectCommands.requireConstraint(ddl, domain, requireNonNull(name))
                .part();
        return domain.checks().stream()
                .filter(check -> check.id() == id)
                .findFirst()
                .orElseThrow();
    }

    private static DomainDef dropIfExists(DdlContext ddl, DomainDef domain, Identifier name) {
        ObjectAddress address = ddl.catalog().findPart(domain.id(), Namespace.CONSTRAINT, name.text());
        if (address == null) {
            ddl.skipMissing("constraint \"" + name + "\" of " + domain.describe());
        }
        return address == null ? domain : domain.withoutPart(address.part());
    }

    /** Checks the stored values of a domain against a constraint, and returns the domain with that constraint. */
    private static DomainDef validate(DdlContext ddl, DomainDef domain, CheckDef check) {
        RowExpr condition = new RowExpr(DomainBinder.condition(domain, check, ddl.newBindContext()));
        for (SchemaObject user : ddl.schema().lockUsersOf(domain)) {
            if (ddl.current(user) instanceof TableDef table) {
                for (int i = 0; i < table.columns().size(); i++) {
                    if (holds(table, table.columns().get(i), domain)) {
                        try {
                            validate(ddl, table, i, check, condition);
                        } catch (TarnException e) {
                            throw redact(e, ddl.session().authorizer().canReadAll(table));
                        }
                    }
                }
            }
        }
        return domain.withCheck(check.withValidated(true));
    }

    /** Withholds the message of a data error, which may quote a value, from a user who cannot read the table. */
    private static TarnException redact(TarnException error, boolean readable) {
        return readable || !ErrorCategory.of(error).isOneOf(ErrorCategory.DATA, ErrorCategory.LIMIT)
                ? error
                : new TarnException(error.code(), "the constraint cannot be evaluated for a stored value");
    }

    /** Returns whether the values of a column belong to a domain. Like PostgreSQL, rejects arrays and rows of it. */
    private static boolean holds(TableDef table, ColumnDef column, DomainDef domain) {
        DomainDef declared = column.scalarDomain();
        if (declared != null) {
            return declared.id() == domain.id() || holds(table, declared.value().withName(column.name()), domain);
        }
        if (column.containsType(domain.id())) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "cannot alter type \"" + domain.name() + "\" because column \"" + table.name() + "." + column.name()
                            + "\" uses it");
        }
        return false;
    }

    private static void validate(DdlContext ddl, TableDef table, int ordinal, CheckDef check, RowExpr condition) {
        ddl.schema().constraints().checkRows(table, (key, row) -> {
            if (Boolean.FALSE.equals(condition.evaluate(
                    unused -> table.layout().get(row, ordinal), ddl.session().context()))) {
                String column = table.columns().get(ordinal).name();
                boolean isNull = check.condition().equals(DomainDef.NOT_NULL);
                throw new TarnException(
                                isNull ? ErrorCode.NOT_NULL_VIOLATION : ErrorCode.CHECK_VIOLATION,
                                "column \"" + column + "\" of " + table.describe() + " contains "
                                        + (isNull ? "null values" : "values that violate the new constraint"))
                        .withSubject(table.name().columnSubject(column));
            }
        });
    }

    @Override
    SchemaObject resolve(NameResolver names, QualifiedName name) {
        if (super.resolve(names, name) instanceof DomainDef domain) {
            return domain;
        }
        throw errorAt(name, ErrorCode.WRONG_OBJECT_TYPE, "\"" + name + "\" is not a domain");
    }

    @Override
    void dump(DomainDef domain, DdlScript script) {
        String alter = "ALTER DOMAIN " + DdlGenerator.name(domain);
        StringBuilder create = new StringBuilder(
                "CREATE DOMAIN " + DdlGenerator.name(domain) + " AS " + DdlGenerator.declaredType(domain.value()));
        ObjectAddress defaultPart = ObjectAddress.of(domain).as(ObjectKind.DEFAULT);
        StoredSql value = domain.value().expression();
        if (value != null && !script.mayCloseCycle(domain, value)) {
            create.append(script.ddl.defaultClause(domain, domain.value()));
        } else if (value != null) {
            script.defer(defaultPart, alter + " SET" + script.ddl.defaultClause(domain, domain.value()));
        } else if (domain.value().effectiveDefault() != null) {
            script.defer(defaultPart, alter + " DROP DEFAULT"); // CREATE DOMAIN copies the default of the base.
        }
        script.inlineChecks(domain, domain.checks())
                .forEach(clause -> create.append("\n    ").append(clause));
        script.create(domain, create.toString());
    }
}
