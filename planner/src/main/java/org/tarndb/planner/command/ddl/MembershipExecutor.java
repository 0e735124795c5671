package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.ChangeMembership;
import org.tarndb.parser.ast.statement.DropBehavior;
import org.tarndb.storage.catalog.AccessControl;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Membership;
import org.tarndb.storage.catalog.PredefinedRole;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Executor of GRANT and REVOKE for roles. */
public record MembershipExecutor(DdlContext ddl, ChangeMembership node) {
    public void run() {
        ddl.schema().access().updateMemberships(before -> {
            List<Membership> grants = new ArrayList<>(before);
            for (Identifier roleName : node.roles()) {
                long role = UserCommands.resolve(ddl, roleName);
                long grantor = grantor(role);
                for (Identifier member : node.members()) {
                    apply(grants, role, UserCommands.resolve(ddl, member), grantor);
                }
            }
            List<Membership> supported = withoutAbandoned(grants);
            if (supported.size() < grants.size() && node.behavior() != DropBehavior.CASCADE) {
                throw new TarnException(
                                node.revoke() ? ErrorCode.DEPENDENT_OBJECTS : ErrorCode.INVALID_GRANT_OPERATION,
                                "dependent privileges exist")
                        .withHint("Use REVOKE with CASCADE to revoke them too.");
            }
            return supported;
        });
    }

    private AccessControl access() {
        return ddl.catalog().access();
    }

    /** Returns the role whose ADMIN OPTION the statement uses. An administrator acts as the built-in one. */
    private long grantor(long role) {
        Authorizer user = ddl.session().authorizer();
        if (new Authorizer(user.catalog(), role).isAdministrator()) {
            user.requireAdministrator("grant or revoke role \"" + access().nameOf(role) + "\"");
        }
        Collection<Long> candidates = node.grantor() != null
                ? List.of(UserCommands.inherited(ddl, node.grantor()))
                : user.isAdministrator() ? List.of(UserDef.BUILT_IN.id()) : user.inheritedRoles();
        return candidates.stream()
                .filter(id -> (id == UserDef.BUILT_IN.id() && user.isAdministrator())
                        || hasAdmin(access().shared().memberships(), id, role))
                .findFirst()
                .orElseThrow(() -> new TarnException(
                                ErrorCode.INSUFFICIENT_PRIVILEGE,
                                "permission denied to " + (node.revoke() ? "revoke" : "grant") + " role \""
                                        + access().nameOf(role) + "\"")
                        .withDetail("The grantor needs the ADMIN option on the role."));
    }

    private static boolean hasAdmin(List<Membership> grants, long user, long role) {
        return grants.stream().anyMatch(grant -> grant.admin() && grant.member() == user && grant.role() == role);
    }

    private void apply(List<Membership> grants, long role, long member, long grantor) {
        if (!node.revoke()
                && (role == PredefinedRole.DATABASE_OWNER.id() || member == PredefinedRole.DATABASE_OWNER.id())) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "role \"pg_database_owner\" cannot "
                            + (role == PredefinedRole.DATABASE_OWNER.id()
                                    ? "have explicit members"
                                    : "be a member of any role"));
        }
        if (!node.revoke() && node.options().getOrDefault("admin", false) && grantor != UserDef.BUILT_IN.id()) {
            List<Membership> others =
                    grants.stream().filter(grant -> grant.member() != member).toList();
            if (!hasAdmin(withoutAbandoned(others), grantor, role)) {
                throw new TarnException(
                        ErrorCode.INVALID_GRANT_OPERATION, "ADMIN option cannot be granted back to your own grantor");
            }
        }
        Membership old = grants.stream()
                .filter(grant -> grant.role() == role && grant.member() == member && grant.grantor() == grantor)
                .findFirst()
                .orElse(null);
        String roleName = "role \"" + access().nameOf(role) + "\"";
        String memberName = "role \"" + access().nameOf(member) + "\"";
        String by = " by role \"" + access().nameOf(grantor) + "\"";
        if (old == null && node.revoke()) {
            ddl.session().services().warn(memberName + " has not been granted membership in " + roleName + by);
        } else if (old == null) {
            if (access().shared()
                    .withMemberships(grants)
                    .rolesOf(role, grant -> true)
                    .contains(member)) {
                throw new TarnException(ErrorCode.INVALID_GRANT_OPERATION, roleName + " is a member of " + memberName);
            }
            boolean inherit = !Objects.requireNonNull(access().user(member)).noInherit();
            grants.add(withOptions(new Membership(role, member, grantor, false, inherit, true)));
        } else if (node.revoke() && node.options().isEmpty()) {
            grants.remove(old);
        } else if (!node.revoke() && withOptions(old).equals(old)) {
            ddl.session().services().notice(memberName + " has already been granted membership in " + roleName + by);
        } else {
            grants.set(grants.indexOf(old), withOptions(old));
        }
    }

    private Membership withOptions(Membership grant) {
        Map<String, Boolean> options = node.options();
        return new Membership(
                grant.role(),
                grant.member(),
                grant.grantor(),
                options.getOrDefault("admin", grant.admin()),
                options.getOrDefault("inherit", grant.inherit()),
                options.getOrDefault("set", grant.set()));
    }

    /** Returns the grants to which a chain of ADMIN options leads from the built-in administrator, in that order. */
    static List<Membership> withoutAbandoned(List<Membership> grants) {
        List<Membership> supported = new ArrayList<>();
        List<Membership> rest = new ArrayList<>(grants);
        boolean found = true;
        while (found) {
            found = rest.removeIf(grant ->
                    (grant.grantor() == UserDef.BUILT_IN.id() || hasAdmin(supported, grant.grantor(), grant.role()))
                            && supported.add(grant));
        }
        return supported;
    }
}
