package org.tarndb.storage.catalog;

/** A foreign key together with the referencing table that declares it. */
public record ForeignKeyReference(TableDef table, ForeignKeyDef key) {}
