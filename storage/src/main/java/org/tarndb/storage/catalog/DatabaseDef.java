package org.tarndb.storage.catalog;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.TypeOids;

/**
 * A database of a server.
 *
 * @param oid the OID, which survives renames and names the database's directory
 * @param connectionLimit the number of connections from which only administrators may connect, or -1
 * @param settings the configuration parameters that new sessions start with
 * @param comment the comment, or the empty string
 * @param locales the values of {@code lc_collate} and {@code lc_ctype}, if they were specified. They are only reported.
 */
public record DatabaseDef(
        @Stored(1) long oid,
        @Stored(2) String name,
        @Stored(3) Acl acl,
        @Stored(4) boolean isTemplate,
        @Stored(5) boolean allowsConnections,
        @Stored(6) int connectionLimit,
        @Stored(7) SortedMap<String, String> settings,
        @Stored(8) String comment,
        @Stored(9) SortedMap<String, String> locales) {
    /** The database that a URL of the embedded driver opens. It cannot be dropped or renamed. */
    public static final DatabaseDef MAIN = of(TypeOids.FIRST_USER_OID, Catalog.SQL_NAME);

    /** The databases of a new server, with PostgreSQL's OIDs. */
    static final List<DatabaseDef> INITIAL =
            List.of(template(1, "template1", true), template(4, "template0", false), of(5, "postgres"), MAIN);

    public DatabaseDef {
        settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
        locales = Collections.unmodifiableSortedMap(new TreeMap<>(locales));
    }

    public static DatabaseDef of(long oid, String name) {
        return new DatabaseDef(
                oid, name, Acl.initial(ObjectKind.DATABASE), false, true, -1, new TreeMap<>(), "", new TreeMap<>());
    }

    private static DatabaseDef template(long oid, String name, boolean allowsConnections) {
        DatabaseDef plain = of(oid, name);
        return plain.withOptions(true, allowsConnections, -1)
                .withAcl(plain.acl.revoke(
                        new Acl.Entry(UserDef.PUBLIC_ID, plain.acl.owner(), Privilege.TEMPORARY, false)));
    }

    public boolean isMain() {
        return oid == MAIN.oid;
    }

    /**
     * Returns whether this is {@code postgres} or an initial template. These are empty until their first connection.
     */
    public boolean isCreatedOnDemand() {
        return oid < MAIN.oid;
    }

    /** Returns the main database's property that records that this database has been created. */
    public String creationKey() {
        return "created database " + oid;
    }

    public ObjectAddress address() {
        return new ObjectAddress(ObjectKind.DATABASE, 0, oid, name);
    }

    public DatabaseDef withName(String changed) {
        return new DatabaseDef(
                oid, changed, acl, isTemplate, allowsConnections, connectionLimit, settings, comment, locales);
    }

    public DatabaseDef withAcl(Acl changed) {
        return new DatabaseDef(
                oid, name, changed, isTemplate, allowsConnections, connectionLimit, settings, comment, locales);
    }

    public DatabaseDef withOptions(boolean template, boolean connections, int limit) {
        return new DatabaseDef(oid, name, acl, template, connections, limit, settings, comment, locales);
    }

    public DatabaseDef withSettings(SortedMap<String, String> changed) {
        return new DatabaseDef(
                oid, name, acl, isTemplate, allowsConnections, connectionLimit, changed, comment, locales);
    }

    public DatabaseDef withComment(String changed) {
        return new DatabaseDef(
                oid, name, acl, isTemplate, allowsConnections, connectionLimit, settings, changed, locales);
    }

    public DatabaseDef withLocales(SortedMap<String, String> changed) {
        return new DatabaseDef(
                oid, name, acl, isTemplate, allowsConnections, connectionLimit, settings, comment, changed);
    }
}
