package org.tarndb.txn.statement;

import org.tarndb.storage.run.Pin;
import org.tarndb.storage.version.DatabaseVersion;

/** A read snapshot that other transactions can import, and the pin of the transaction that has exported it. */
public record ExportedSnapshot(DatabaseVersion version, Pin pin) {}
