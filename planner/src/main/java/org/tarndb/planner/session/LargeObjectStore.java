package org.tarndb.planner.session;

import static org.tarndb.planner.catalog.LargeObjectTables.PAGE_BYTES;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.catalog.LargeObjectTables;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.command.copy.CopyFiles;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.function.LargeObjects;
import org.tarndb.planner.portal.LargeObjectDescriptors;
import org.tarndb.planner.portal.LargeObjectDescriptors.Descriptor;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.view.ReadView;

/**
 * The implementation of {@link LargeObjects}, which runs nested statements on the {@link LargeObjectTables}.
 *
 * <p>Every change starts with {@link #lock}, which updates the object's row. Writers of one object therefore run in
 * turn, and one whose read snapshot is outdated fails before it touches a page. Not thread-safe.
 */
final class LargeObjectStore implements LargeObjects {
    private static final long MAX_BYTES = (long) Integer.MAX_VALUE * PAGE_BYTES;

    /** Keeps the caller's objects out of statements that run as the administrator. */
    private static final Map<String, String> SETTINGS = Map.of("search_path", "pg_catalog, pg_temp");

    private record Header(long size, Acl acl) {}

    private final DefaultSession session;
    private final StatementContext caller;
    private final LargeObjectDescriptors descriptors;

    LargeObjectStore(DefaultSession session) {
        this.session = session;
        this.caller = session.stack().currentContext();
        this.descriptors = session.portals().largeObjects();
    }

    @Override
    public void requireWritable(String command) {
        if (session.modes().readOnly()) {
            throw new TarnException(
                    ErrorCode.READ_ONLY_TRANSACTION, "cannot execute " + command + " in a read-only transaction");
        }
    }

    @Override
    public long create(long requested) {
        if (!LargeObjectTables.existIn(catalog())) {
            createTables();
        }
        long owner = session.identity().current().id();
        lockRoles(List.of(owner));
        long oid = requested == 0 ? nextOid(0) : requested;
        String insert = "INSERT INTO pg_toast.large_object VALUES ($1, 0, $2) ON CONFLICT DO NOTHING";
        // A restored dump occupies long ranges, which growing steps skip.
        for (long step = 1; change(insert, oid, owner) == 0; step = Math.min(2 * step, 1 << 20)) {
            if (requested != 0) {
                throw new TarnException(ErrorCode.UNIQUE_VIOLATION, "large object " + oid + " already exists");
            }
            oid = nextOid(oid + step);
        }
        return oid;
    }

    /**
     * Commits the tables separately, so that other writers need not wait for the caller. A transaction with a single read
     * snapshot would not see them, and creates them itself.
     */
    private void createTables() {
        if (session.modes().usesSnapshot()) {
            createTablesIn(session);
            return;
        }
        try (DefaultSession own = session.engine().openSession(ExternalAccess.NONE, List.of(), () -> {})) {
            own.setAutoCommit(false);
            createTablesIn(own);
            own.commit(caller.cancellation());
        }
    }

    private void createTablesIn(DefaultSession creator) {
        creator.nested().joinTransaction();
        creator.executor()
                .runInternal(
                        "lo_create",
                        caller.cancellation(),
                        scope -> scope.schema().runDdl(() -> LargeObjectTables.create(scope.schema())));
    }

    /** Draws an OID, after moving the sequence to a value unless that is outside its range. */
    private long nextOid(long start) {
        SequenceDef oids = (SequenceDef) Objects.requireNonNull(catalog().object(LargeObjectTables.OIDS));
        if (start >= oids.options().min() && start <= oids.options().max()) {
            session.engine()
                    .database()
                    .sequences()
                    .set(oids, new SequencePosition(start, false), caller.cancellation());
        }
        return session.sequences().drawUnnoticed(oids, caller.cancellation());
    }

    @Override
    public void unlink(long oid) {
        LargeObjectTables.requireOwner(session.identity().authorizer(), oid, lock(oid, 0).acl);
        descriptors.closeIf(descriptor -> descriptor.oid == oid);
        change("DELETE FROM pg_toast.large_object_page WHERE oid = $1", oid);
        change("DELETE FROM pg_toast.large_object_comment WHERE oid = $1", oid);
        change("DELETE FROM pg_toast.large_object WHERE oid = $1", oid);
    }

    @Override
    public byte[] get(long oid, long offset, long length) {
        // The statement's own read snapshot still has the objects that its rows refer to.
        ReadView own = descriptors.hasWritten ? null : caller.view();
        Header known = own == null ? null : find(own, oid);
        return reading(known == null ? null : own, view -> {
            Header header = known == null ? require(view, oid) : known;
            require(oid, header, Privilege.SELECT);
            return readPages(view, oid, header, checkOffset(offset, "seek target"), length);
        });
    }

    @Override
    public void put(long oid, long offset, byte[] data) {
        requireAllPrivileges(oid);
        writePages(oid, checkOffset(offset, "seek target"), data);
    }

    @Override
    public InputStream openFile(String name) {
        return CopyFiles.openBytes(name, caller);
    }

    @Override
    public OutputStream createFile(String name) {
        return CopyFiles.create(name, caller);
    }

    @Override
    public int open(long oid, int flags) {
        if ((flags & (READ | WRITE)) == 0) {
            throw invalid("invalid flags for opening a large object: " + flags);
        }
        boolean writes = (flags & WRITE) != 0;
        if (writes) {
            requireWritable("lo_open(INV_WRITE)");
            requireAllPrivileges(oid);
        }
        session.beforeEffect(false);
        session.nested().joinTransaction();
        Pin pin = writes ? Pin.NONE : session.engine().database().stores().pin();
        try {
            ReadView snapshot = writes ? null : session.views().viewForQuery(caller.cancellation());
            if (snapshot != null) {
                require(oid, require(snapshot, oid), Privilege.SELECT);
            }
            return descriptors.add(
                    new Descriptor(oid, snapshot, pin, session.portals().nextPortalNumber()));
        } catch (RuntimeException e) {
            pin.close();
            throw e;
        }
    }

    @Override
    public void close(int descriptor) {
        descriptors.close(descriptor);
    }

    @Override
    public byte[] read(int number, int length) {
        Descriptor open = descriptors.get(number);
        byte[] data = reading(
                open.snapshot, view -> readPages(view, open.oid, require(view, open.oid), open.position, length));
        open.position += data.length;
        return data;
    }

    @Override
    public void write(int number, byte[] data) {
        Descriptor open = writable(number);
        writePages(open.oid, open.position, data);
        open.position += data.length;
    }

    @Override
    public long seek(int number, long offset, int whence) {
        Descriptor open = descriptors.get(number);
        long origin = switch (whence) {
            case 0 -> 0;
            case 1 -> open.position;
            case 2 -> reading(open.snapshot, view -> require(view, open.oid)).size;
            default -> throw invalid("invalid whence setting: " + whence);
        };
        open.position = checkOffset(origin + offset, "seek target");
        return open.position;
    }

    @Override
    public void truncate(int number, long length) {
        long oid = writable(number).oid;
        long last = checkOffset(length, "truncation target") / PAGE_BYTES;
        lock(oid, 0);
        change("UPDATE pg_toast.large_object SET size = $2 WHERE oid = $1", oid, length);
        change("DELETE FROM pg_toast.large_object_page WHERE oid = $1 AND page > $2", oid, last);
        putPage(oid, last, Arrays.copyOf(page(oid, last), (int) (length % PAGE_BYTES)));
    }

    private Descriptor writable(int number) {
        Descriptor open = descriptors.get(number);
        if (open.snapshot != null) {
            throw new TarnException(
                    ErrorCode.OBJECT_NOT_IN_STATE, "large object descriptor " + number + " was not opened for writing");
        }
        return open;
    }

    // Pages

    private byte[] readPages(ReadView view, long oid, Header header, long offset, long length) {
        long count = Math.max(0, Math.min(length, header.size - offset));
        byte[] data = new byte[ResultSize.check(count)];
        if (count > 0) {
            query(
                    view,
                    row -> {
                        byte[] page = (byte[]) row.getObject(1);
                        long start = row.getLong(0) * PAGE_BYTES - offset;
                        int from = (int) Math.max(0, -start);
                        int to = (int) Math.min(page.length, count - start);
                        if (from < to) {
                            System.arraycopy(page, from, data, (int) (start + from), to - from);
                        }
                    },
                    "SELECT page, data FROM pg_toast.large_object_page WHERE oid = $1 AND page >= $2 AND page <= $3",
                    oid,
                    offset / PAGE_BYTES,
                    (offset + count - 1) / PAGE_BYTES);
        }
        return data;
    }

    private void writePages(long oid, long offset, byte[] data) {
        if (data.length == 0) {
            return;
        }
        if (offset + data.length > MAX_BYTES) {
            throw invalid("invalid large object write request size: " + data.length);
        }
        lock(oid, offset + data.length);
        for (int done = 0; done < data.length; ) {
            long number = (offset + done) / PAGE_BYTES;
            int start = (int) ((offset + done) % PAGE_BYTES);
            int count = Math.min(PAGE_BYTES - start, data.length - done);
            byte[] old = count == PAGE_BYTES ? new byte[0] : page(oid, number);
            byte[] page = Arrays.copyOf(old, Math.max(old.length, start + count));
            System.arraycopy(data, done, page, start, count);
            putPage(oid, number, page);
            done += count;
        }
    }

    private byte[] page(long oid, long number) {
        String sql = "SELECT data FROM pg_toast.large_object_page WHERE oid = $1 AND page = $2";
        List<byte[]> found = reading(null, view -> list(view, row -> (byte[]) row.getObject(0), sql, oid, number));
        return found.isEmpty() ? new byte[0] : found.get(0);
    }

    private void putPage(long oid, long number, byte[] data) {
        change(
                "INSERT INTO pg_toast.large_object_page VALUES ($1, $2, $3)"
                        + " ON CONFLICT (oid, page) DO UPDATE SET data = excluded.data",
                oid,
                number,
                data);
    }

    private static long checkOffset(long offset, String use) {
        if (offset < 0 || offset > MAX_BYTES) {
            throw invalid("invalid large object " + use + ": " + offset);
        }
        return offset;
    }

    private static TarnException invalid(String message) {
        return new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, message);
    }

    // Owners, privileges and comments

    @Override
    public @Nullable Acl acl(long oid) {
        Header header = reading(null, view -> find(view, oid));
        return header == null ? null : header.acl;
    }

    @Override
    public void updateAcl(long oid, UnaryOperator<Acl> change) {
        Acl before = lock(oid, 0).acl;
        Acl acl = change.apply(before);
        lockRoles(acl.users().stream()
                .filter(user -> !before.users().contains(user))
                .toList());
        change(
                "UPDATE pg_toast.large_object SET owner = $2, roles = $3, privileges = $4 WHERE oid = $1",
                oid,
                acl.owner(),
                LargeObjectTables.roles(acl),
                LargeObjectTables.letters(acl));
    }

    /** Makes DROP ROLE wait for the transaction, whose rows it cannot see yet. */
    private void lockRoles(List<Long> roles) {
        if (roles.stream().anyMatch(role -> role != UserDef.BUILT_IN.id())) {
            session.nested().joinTransaction();
            session.executor()
                    .runInternal(
                            "lock roles",
                            caller.cancellation(),
                            scope -> scope.schema().access().lockUsers(roles));
        }
    }

    @Override
    public List<Long> usedBy(long role, long limit) {
        String sql =
                "SELECT oid FROM pg_toast.large_object WHERE oid > $1 AND (owner = $2 OR $2 = ANY (roles)) LIMIT $3";
        return reading(null, view -> list(view, row -> row.getLong(0), sql, 0L, role, limit));
    }

    @Override
    public void setComment(long oid, @Nullable String text) {
        LargeObjectTables.requireOwner(session.identity().authorizer(), oid, lock(oid, 0).acl);
        change("DELETE FROM pg_toast.large_object_comment WHERE oid = $1", oid);
        if (text != null) {
            change("INSERT INTO pg_toast.large_object_comment VALUES ($1, $2)", oid, text);
        }
    }

    @Override
    public List<PgObjects.Description> comments(@Nullable ReadView snapshot, @Nullable Long oid) {
        return reading(
                snapshot,
                view -> list(
                        view,
                        row -> new PgObjects.Description(
                                new PgObjects.Location(LargeObjectTables.CLASS_OID, row.getLong(0), 0),
                                (String) row.getObject(1)),
                        "SELECT oid, description FROM pg_toast.large_object_comment WHERE oid "
                                + (oid == null ? "> $1" : "= $1"),
                        Objects.requireNonNullElse(oid, 0L)));
    }

    private void requireAllPrivileges(long oid) {
        Header header = newest(oid);
        LargeObjectTables.PRIVILEGES.forEach(privilege -> require(oid, header, privilege));
    }

    private void require(long oid, Header header, Privilege privilege) {
        if (!session.identity().authorizer().has(header.acl, privilege)) {
            throw LargeObjectTables.denied(oid);
        }
    }

    // The rows of the objects

    /** Locks an object, extends it to a size if it is shorter, and returns its newest row. */
    private Header lock(long oid, long size) {
        String sql = "UPDATE pg_toast.large_object SET size = greatest(size, $2) WHERE oid = $1";
        if (!LargeObjectTables.existIn(catalog()) || change(sql, oid, size) == 0) {
            throw undefined(oid);
        }
        return newest(oid);
    }

    private Header newest(long oid) {
        return reading(null, view -> require(view, oid));
    }

    private Header require(ReadView view, long oid) {
        Header header = find(view, oid);
        if (header == null) {
            throw undefined(oid);
        }
        return header;
    }

    private @Nullable Header find(ReadView view, long oid) {
        List<Header> found = list(
                view,
                row -> new Header(
                        row.getLong(0), LargeObjectTables.acl(catalog(), row.getLong(1), row.get(2), row.get(3))),
                "SELECT size, owner, roles, privileges FROM pg_toast.large_object WHERE oid = $1",
                oid);
        return found.isEmpty() ? null : found.get(0);
    }

    private static TarnException undefined(long oid) {
        return new TarnException(ErrorCode.UNDEFINED_OBJECT, "large object " + oid + " does not exist");
    }

    // Nested statements

    private Catalog catalog() {
        return session.views().latestCatalog();
    }

    /** Runs an action on a read snapshot or, if that is null, on the data that a new query would read. */
    private <T extends @Nullable Object> T reading(@Nullable ReadView snapshot, Function<ReadView, T> action) {
        if (snapshot != null) {
            return action.apply(snapshot);
        }
        try (Pin pin = session.engine().database().stores().pin()) {
            return action.apply(session.views().viewForQuery(caller.cancellation()));
        }
    }

    private <T> List<T> list(ReadView view, Function<Rows, T> mapper, String sql, Object... values) {
        List<T> found = new ArrayList<>();
        query(view, row -> found.add(mapper.apply(row)), sql, values);
        return found;
    }

    private void query(ReadView view, Consumer<Rows> action, String sql, Object... values) {
        if (!LargeObjectTables.existIn(session.views().forPlanning(view).catalog())) {
            return;
        }
        asAdministrator(() -> session.stack().inNewContext(caller, caller.cancellation(), context -> {
            context.setView(view);
            Result result = context.statements().executeReadOnly(sql, parameters(values));
            try (Rows rows = Objects.requireNonNull(result.rows())) {
                while (rows.next()) {
                    action.accept(rows);
                }
            }
            return result;
        }));
    }

    private long change(String sql, @Nullable Object... values) {
        descriptors.hasWritten = true;
        return asAdministrator(() -> caller.statements().execute(sql, parameters(values)))
                .updateCount();
    }

    private Result asAdministrator(Supplier<Result> statement) {
        return session.routines().runAs(UserDef.BUILT_IN, SETTINGS, statement);
    }

    /** Returns the parameters of a statement, of which the first is always an OID. */
    private static Parameters parameters(@Nullable Object[] values) {
        Parameters parameters = new Parameters(values.length);
        for (int i = 0; i < values.length; i++) {
            Object value = values[i];
            SqlType type = value instanceof Long
                    ? (i == 0 ? SqlType.OID : SqlType.BIGINT)
                    : value instanceof byte[]
                            ? SqlType.BYTEA
                            : value instanceof List ? SqlType.array(SqlType.BIGINT) : SqlType.UNKNOWN;
            parameters.set(i, type, value);
        }
        return parameters;
    }
}
