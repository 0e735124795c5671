package org.tarndb.planner.function.builtin;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.LargeObjectTables;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.planner.function.LargeObjects;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** PostgreSQL's functions for large objects. */
final class LargeObjectFunctions implements FunctionLibrary {
    private static final int CHUNK_BYTES = 64 * LargeObjectTables.PAGE_BYTES;

    @Override
    public void declare(Declarations d) {
        writer(d, "lo_creat(integer) -> oid", "Creates an empty object.", (objects, a) -> objects.create(0));
        writer(
                d,
                "lo_create(oid) -> oid",
                "The same with an OID, or 0 for any.",
                (objects, a) -> objects.create(a.integer(0)));
        writer(d, "lo_from_bytea(oid, bytea) -> oid", "The same with contents.", (objects, a) -> {
            long oid = objects.create(a.integer(0));
            objects.put(oid, 0, a.bytes(1));
            return oid;
        });
        writer(d, "lo_unlink(oid) -> integer", "Deletes an object.", (objects, a) -> {
            objects.unlink(a.integer(0));
            return 1L;
        });
        reader(
                d,
                "lo_get(oid) -> bytea; lo_get(oid, bigint, integer) -> bytea",
                "Reads all, or from an offset.",
                (objects, a) -> {
                    if (a.count() == 1) {
                        return objects.get(a.integer(0), 0, Long.MAX_VALUE);
                    }
                    byte[] data = objects.get(a.integer(0), a.integer(1), a.integer(2));
                    if (a.integer(2) < 0) {
                        throw new TarnException(
                                ErrorCode.INVALID_PARAMETER_VALUE, "requested length cannot be negative");
                    }
                    return data;
                });
        writer(d, "lo_put(oid, bigint, bytea) -> void", "Writes at an offset.", (objects, a) -> {
            objects.put(a.integer(0), a.integer(1), a.bytes(2));
            return "";
        });
        writer(
                d,
                "lo_import(text) -> oid; lo_import(text, oid) -> oid",
                "Reads a server file.",
                LargeObjectFunctions::importFile);
        reader(d, "lo_export(oid, text) -> integer", "Writes a server file.", LargeObjectFunctions::exportFile);
        declareDescriptors(d);
        d.scalar(
                        "_pg_large_object_owner(bigint) -> oid",
                        "For `pg_largeobject_metadata`.",
                        a -> PgObjects.userOid(acl(a, null, null).owner()))
                .stable();
        d.scalar(
                        "_pg_large_object_acl(bigint, bigint[], text) -> aclitem[]",
                        "The same.",
                        a -> ObjectFunctions.latestObjects(a).aclItems(acl(a, a.value(1), a.value(2))))
                .stable();
    }

    private static void declareDescriptors(Declarations d) {
        reader(d, "lo_open(oid, integer) -> integer", "Opens a descriptor.", (objects, a) ->
                (long) objects.open(a.integer(0), (int) a.integer(1)));
        reader(d, "lo_close(integer) -> integer", "Closes it.", (objects, a) -> {
            objects.close(descriptor(a));
            return 0L;
        });
        reader(
                d,
                "loread(integer, integer) -> bytea",
                "Reads.",
                (objects, a) -> objects.read(descriptor(a), (int) a.integer(1)));
        writer(d, "lowrite(integer, bytea) -> integer", "Writes.", (objects, a) -> {
            objects.write(descriptor(a), a.bytes(1));
            return (long) a.bytes(1).length;
        });
        reader(
                d,
                "lo_lseek(integer, integer, integer) -> integer; lo_lseek64(integer, bigint, integer) -> bigint",
                "Moves.",
                (objects, a) -> position(a, "lo_lseek", objects.seek(descriptor(a), a.integer(1), (int) a.integer(2))));
        reader(
                d,
                "lo_tell(integer) -> integer; lo_tell64(integer) -> bigint",
                "The position.",
                (objects, a) -> position(a, "lo_tell", objects.seek(descriptor(a), 0, 1)));
        for (String signature : List.of("lo_truncate(integer, integer)", "lo_truncate64(integer, bigint)")) {
            writer(d, signature + " -> integer", "Sets the length.", (objects, a) -> {
                objects.truncate(descriptor(a), a.integer(1));
                return 0L;
            });
        }
    }

    private static void reader(
            Declarations d, String signature, String description, BiFunction<LargeObjects, Arguments, Object> body) {
        d.scalar(
                        signature,
                        description,
                        a -> body.apply(SystemFunctions.services(a).largeObjects(), a))
                .volatileResult();
    }

    private static void writer(
            Declarations d, String signature, String description, BiFunction<LargeObjects, Arguments, Object> body) {
        String command = signature.substring(0, signature.indexOf('(')) + "()";
        reader(d, signature, description, (objects, a) -> {
            objects.requireWritable(command);
            return body.apply(objects, a);
        });
    }

    private static int descriptor(Arguments a) {
        return (int) a.integer(0);
    }

    private static long position(Arguments a, String function, long position) {
        if (position > Integer.MAX_VALUE && a.resultType().equals(SqlType.INTEGER)) {
            throw new TarnException(
                    ErrorCode.NUMERIC_OUT_OF_RANGE,
                    function + " result out of range for large-object descriptor " + descriptor(a));
        }
        return position;
    }

    private static Acl acl(Arguments a, @Nullable Object roles, @Nullable Object letters) {
        return LargeObjectTables.acl(SystemFunctions.services(a).catalog().catalog(), a.integer(0), roles, letters);
    }

    private static long importFile(LargeObjects objects, Arguments a) {
        SystemFunctions.services(a).authorizer().requireAdministrator("call lo_import");
        try (InputStream in = objects.openFile(a.text(0))) {
            long oid = objects.create(a.count() > 1 ? a.integer(1) : 0);
            byte[] chunk;
            for (long offset = 0; (chunk = in.readNBytes(CHUNK_BYTES)).length > 0; offset += chunk.length) {
                objects.put(oid, offset, chunk);
            }
            return oid;
        } catch (IOException e) {
            throw new TarnException(ErrorCode.IO_ERROR, "could not read server file \"" + a.text(0) + "\"", e);
        }
    }

    private static long exportFile(LargeObjects objects, Arguments a) {
        SystemFunctions.services(a).authorizer().requireAdministrator("call lo_export");
        int descriptor = objects.open(a.integer(0), LargeObjects.READ);
        try (OutputStream out = objects.createFile(a.text(1))) {
            for (byte[] chunk; (chunk = objects.read(descriptor, CHUNK_BYTES)).length > 0; ) {
                out.write(chunk);
            }
            return 1;
        } catch (IOException e) {
            throw new TarnException(ErrorCode.IO_ERROR, "could not write server file \"" + a.text(1) + "\"", e);
        } finally {
            objects.close(descriptor);
        }
    }
}
