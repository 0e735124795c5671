package org.tarndb.txn.snapshot;

/**
 * The result of publishing one table.
 *
 * @param uri the location to read the table from
 * @param version the new version number, or the existing one if nothing changed; starts at 1
 * @param files the number of data files and delete files written
 * @param rows the number of rows in the table
 * @param bytes the number of bytes written
 */
public record PublishedTable(String table, String uri, long version, long files, long rows, long bytes) {}
