package org.tarndb.planner.function;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.txn.view.ReadView;

/**
 * The large objects of a database, as the running statement of a session may use them. Methods check the privileges of
 * the current user, and throw UNDEFINED_OBJECT for an unknown OID or descriptor. Must be used on the session's thread.
 */
public interface LargeObjects {
    /** The flags of {@link #open}. */
    int WRITE = 0x20000;

    int READ = 0x40000;

    /** Throws READ_ONLY_TRANSACTION, with the name of a command, unless the transaction may write. */
    void requireWritable(String command);

    /** Creates an empty object, and returns its OID. An OID of 0 selects an unused one. */
    long create(long oid);

    /** Deletes an object and closes its descriptors. */
    void unlink(long oid);

    /** Returns at most {@code length} bytes. */
    byte[] get(long oid, long offset, long length);

    void put(long oid, long offset, byte[] data);

    /** Opens a file of the server, if the session may. */
    InputStream openFile(String name);

    OutputStream createFile(String name);

    /** Opens a descriptor for the rest of the transaction. Without {@link #WRITE}, it sees no later changes. */
    int open(long oid, int flags);

    void close(int descriptor);

    byte[] read(int descriptor, int length);

    void write(int descriptor, byte[] data);

    /** Moves relative to the start (0), the position (1) or the end (2), and returns the new position. */
    long seek(int descriptor, long offset, int whence);

    /** Shortens an object, or extends it with zeros. */
    void truncate(int descriptor, long length);

    /** Returns the owner and the privileges, or null if there is no such object. */
    @Nullable
    Acl acl(long oid);

    /** Locks an object and changes its owner or privileges. The function must check that the user may do so. */
    void updateAcl(long oid, UnaryOperator<Acl> change);

    /** Returns up to {@code limit} objects that a role owns or has privileges on. */
    List<Long> usedBy(long role, long limit);

    void setComment(long oid, @Nullable String text);

    /** Returns the comment on one object or, if the OID is null, those on all objects. */
    List<PgObjects.Description> comments(@Nullable ReadView view, @Nullable Long oid);
}
