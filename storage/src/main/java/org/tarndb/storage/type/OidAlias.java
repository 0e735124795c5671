package org.tarndb.storage.type;

/** PostgreSQL's OID alias types. Casts to them need a catalog, so the planner replaces such casts with function calls. */
public enum OidAlias {
    REGCLASS(2205, 2210),
    REGTYPE(2206, 2211),
    REGNAMESPACE(4089, 4090),
    REGROLE(4096, 4097),
    REGPROC(24, 1008),
    REGPROCEDURE(2202, 2207),
    REGOPER(2203, 2208),
    REGOPERATOR(2204, 2209),
    REGCOLLATION(4191, 4192);

    final int oid;
    final int arrayOid;

    OidAlias(int oid, int arrayOid) {
        this.oid = oid;
        this.arrayOid = arrayOid;
    }

    /** Returns the constant for a type of kind {@link TypeKind#OID_ALIAS}. */
    public static OidAlias of(SqlType type) {
        return values()[type.scale()];
    }

    public SqlType type() {
        return new OidAliasType(this);
    }
}
