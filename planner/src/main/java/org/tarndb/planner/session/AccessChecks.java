package org.tarndb.planner.session;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.RequiredPrivileges;
import org.tarndb.planner.portal.Portals;
import org.tarndb.planner.security.ErrorRedaction;
import org.tarndb.planner.security.StatementRules;
import org.tarndb.planner.settings.SessionIdentity;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.planner.settings.SettingChanges;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.Database;
import org.tarndb.txn.view.ReadView;

/** The checks of what a session's current user may run and see. Not thread-safe. */
final class AccessChecks {
    private final Database database;
    private final SessionSettings settings;
    private final SessionReadViews views;
    private final Portals portals;
    private final DefaultSessionCatalog catalog;
    private final SessionIdentity identity;
    private boolean restricted;

    AccessChecks(
            Database database,
            SessionSettings settings,
            SessionReadViews views,
            Portals portals,
            DefaultSessionCatalog catalog) {
        this.database = database;
        this.settings = settings;
        this.views = views;
        this.portals = portals;
        this.catalog = catalog;
        this.identity = settings.identity();
    }

    /** Runs another user's code as a security-restricted operation, which cannot change the session's state. */
    void runRestricted(Runnable action) {
        boolean outer = restricted;
        SettingChanges.Snapshot before = settings.changes().snapshot();
        restricted = true;
        try {
            portals.withOwnPortals(action);
        } finally {
            restricted = outer;
            settings.changes().rollbackTo(before);
        }
    }

    /** Returns an executor that runs an action later, with at least the restrictions that apply now. */
    Consumer<Runnable> captureRestrictions() {
        UserDef user = identity.definer();
        Consumer<Runnable> restriction = restricted ? this::runRestricted : Runnable::run;
        return user == null
                ? restriction
                : action -> restriction.accept(() -> identity.runAs(user, () -> {
                    action.run();
                    return true;
                }));
    }

    /** Throws INSUFFICIENT_PRIVILEGE inside {@link #runRestricted}. */
    void requireUnrestricted(String action) {
        if (restricted) {
            throw new TarnException(
                    ErrorCode.INSUFFICIENT_PRIVILEGE, "cannot " + action + " within security-restricted operation");
        }
    }

    /** Applies a statement's rule in the catalog of a view and in the newest catalog, because DDL reads both. */
    void authorize(Statement statement, ReadView view) {
        if (!identity.isAdministrator()) {
            authorize(statement, view, views.latestCatalog());
        }
    }

    void authorize(Statement statement, ReadView view, Catalog newest) {
        Authorizer user = new Authorizer(newest, identity.current().id());
        StatementTable.authorize(statement, rules(user, view.catalog()));
        if (newest != view.catalog()) {
            StatementTable.authorize(statement, rules(user, newest));
        }
    }

    private StatementRules rules(Authorizer user, Catalog catalog) {
        return new StatementRules(user, new NameResolver(catalog, settings.searchPath()), database);
    }

    /** Checks a plan that is bound to a catalog, which may be that of an older read snapshot. */
    void authorize(RequiredPrivileges privileges, Catalog bound) {
        if (!identity.current().isBuiltIn() || privileges.usesViews()) {
            Authorizer user = identity.authorizer();
            try {
                privileges.check(user);
            } catch (TarnException e) {
                for (SchemaObject relation : privileges.relationsIn(bound)) {
                    if (user.catalog().object(relation.id()) == null) { // It may have been created again.
                        throw NewestDefinitions.conflict("The statement uses the dropped " + relation.describe() + ".");
                    }
                }
                throw e;
            }
            if (bound.access().user(user.userId()) == null
                    && user.catalog().access().user(user.userId()) != null
                    && !bound.schemas().stream().allMatch(schema -> user.hasOnSchema(schema, Privilege.USAGE))) {
                // Binding has assumed that a user who is newer than the read snapshot may use every schema.
                throw new TarnException(
                                ErrorCode.SCHEMA_CHANGED,
                                "role \"" + identity.current() + "\" was created after the transaction started")
                        .withHint("Retry the transaction.");
            }
            if (privileges.usesViewChangedIn(user.catalog())) {
                for (SchemaObject relation : privileges.relationsIn(bound)) {
                    if (relation instanceof ViewDef old
                            && user.catalog().object(old.id()) instanceof ViewDef view
                            && !identity.current().isBuiltIn()
                            && (view.isSecurityInvoker() != old.isSecurityInvoker()
                                    || view.isSecurityBarrier() != old.isSecurityBarrier()
                                    || (!view.equals(old) && user.catalog().ownerOf(view) != bound.ownerOf(old)))) {
                        throw NewestDefinitions.conflict(
                                "The owner or the security options of " + view.describe() + " have changed.");
                    }
                }
                // A later grant or owner is meant for the new query, and the earlier one may show more.
                privileges.check(new Authorizer(bound, user.userId()));
            }
        }
    }

    /** Returns the error of a statement, or of a commit if {@code failed} is null, as the user may see it. */
    TarnException redact(TarnException original, @Nullable DefaultPreparedSql failed) {
        TarnException error = original.code().isKeyConflict() ? catalog.printKeyColumns(original) : original;
        if (identity.isAdministrator()) {
            return error;
        }
        NameResolver names = new NameResolver(views.latestCatalog(), settings.searchPath());
        return failed == null
                ? ErrorRedaction.forUser(error, identity.authorizer(), null, RequiredPrivileges.NONE, names)
                : ErrorRedaction.forUser(
                        error, identity.authorizer(), failed.parsed().statement(), failed.privileges(), names);
    }
}
