package org.tarndb.storage.catalog;

import org.tarndb.storage.format.Stored;

/**
 * The grant of a role to a member. All three users are identified by ID.
 *
 * @param admin whether the member may grant the role to others
 * @param inherit whether the member has the role's privileges
 * @param set whether the member may use SET ROLE
 */
public record Membership(
        @Stored(1) long role,
        @Stored(2) long member,
        @Stored(3) long grantor,
        @Stored(4) boolean admin,
        @Stored(5) boolean inherit,
        @Stored(6) boolean set) {}
