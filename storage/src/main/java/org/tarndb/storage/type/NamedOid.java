package org.tarndb.storage.type;

/** A value of an {@link OidAlias} type, which compares as its OID and prints as its name. */
public record NamedOid(long oid, String name) {
    public static final NamedOid NONE = new NamedOid(0, "-");

    @Override
    public String toString() {
        return name;
    }
}
