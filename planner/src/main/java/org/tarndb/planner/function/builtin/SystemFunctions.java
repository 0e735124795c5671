package org.tarndb.planner.function.builtin;

import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.Function.Input;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.planner.function.format.DateTimeTemplate;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.OidAlias;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.storage.type.ZonedTimes;
import org.tarndb.txn.status.TransactionId;

/** Conditional functions, the clock, UUIDs and session information. */
final class SystemFunctions implements FunctionLibrary {
    /** The microseconds from 1582-10-15, the epoch of version 1 UUIDs, to 1970-01-01. */
    private static final long GREGORIAN_EPOCH_MICROS = 12_219_292_800_000_000L;

    private static final int RFC_VARIANT = 2;

    @Override
    public void declare(Declarations d) {
        conditionals(d);
        clock(d);
        uuids(d);
        session(d);
    }

    private static void conditionals(Declarations d) {
        d.scalar(
                        "nullif(anycompatible, anycompatible) -> anycompatible",
                        "Null if the arguments are equal, otherwise the first.",
                        a -> a.isNull(0) || a.isNull(1) || compare(a, 0, 1) != 0 ? a.get(0) : null)
                .acceptsNulls();
        d.scalar("greatest(anycompatible...) -> anycompatible", "Largest non-null argument.", a -> extreme(a, 1))
                .ordersArguments()
                .acceptsNulls();
        d.scalar("least(anycompatible...) -> anycompatible", "Smallest non-null argument.", a -> extreme(a, -1))
                .ordersArguments()
                .acceptsNulls();
        d.scalar("num_nulls(any...) -> integer", "Number of null arguments.", SystemFunctions::countNulls)
                .neverNull();
        d.scalar("num_nonnulls(any...) -> integer", "Number of non-null arguments.", a -> a.count() - countNulls(a))
                .neverNull();
        d.scalar("pg_typeof(T) -> regtype for any, unknown", "Type of the argument.", SystemFunctions::typeOf)
                .stable()
                .neverNull();
        d.scalar(
                        "pg_input_is_valid(text, type text) -> boolean",
                        "Whether text is valid input for a type.",
                        a -> inputError(a) == null)
                .stable();
        d.setReturning(
                        "pg_input_error_info(text, type text) -> table(message text, detail text, hint text, sql_error_code text)",
                        "Returns the error for invalid input, or a row of nulls.",
                        a -> {
                            TarnException e = inputError(a);
                            return List.<@Nullable Object[]>of(
                                            e == null
                                                    ? new Object[4]
                                                    : new @Nullable Object[] {
                                                        e.primaryMessage(), e.detail(), e.hint(), e.sqlState()
                                                    })
                                    .iterator();
                        })
                .stable();
    }

    private static @Nullable TarnException inputError(Arguments a) {
        return a.context().session().services().catalog().inputError(a.text(0), a.text(1), a.context());
    }

    private static void clock(Declarations d) {
        d.scalar(
                        "now current_timestamp transaction_timestamp() -> timestamptz",
                        "Start of the transaction.",
                        SystemFunctions::now)
                .stable(Input.CLOCK);
        d.scalar(
                        "localtimestamp() -> timestamp",
                        "Start of the transaction in the session time zone.",
                        SystemFunctions::localNow)
                .stable(Input.CLOCK);
        d.scalar("current_date() -> date", "Date of `localtimestamp`.", a -> DateTimes.timestampToDate(localNow(a)))
                .stable(Input.CLOCK);
        d.scalar("current_time() -> timetz", "Time of `now`.", a -> ZonedTimes.ofInstant(now(a), a.zone()))
                .stable(Input.CLOCK);
        d.scalar(
                        "localtime() -> time",
                        "Time of `localtimestamp`.",
                        a -> Math.floorMod(localNow(a), DateTimes.MICROS_PER_DAY))
                .stable(Input.CLOCK);
        d.scalar(
                        "statement_timestamp() -> timestamptz",
                        "Start of the statement.",
                        // A migration can take a later time than that of its statement.
                        a -> Math.max(DateTimes.toMicros(a.context().statementTime()), now(a)))
                .stable();
        d.scalar("clock_timestamp() -> timestamptz", "Actual current time.", SystemFunctions::clockTime)
                .volatileResult(Input.LEADER);
        d.scalar(
                        "timeofday() -> text",
                        "Actual current time, as text.",
                        a -> new DateTimeTemplate("Dy Mon DD HH24:MI:SS.US YYYY TZ").format(clockTime(a), a.zone()))
                .volatileResult(Input.LEADER);
        d.scalar("pg_sleep(seconds float8) -> void", "Waits.", a -> sleep(a, a.real(0)))
                .volatileResult();
        d.scalar(
                        "pg_sleep_until(timestamptz) -> void",
                        "Waits.",
                        a -> sleep(a, (a.integer(0) - (double) clockTime(a)) / 1e6))
                .volatileResult();
        d.scalar(
                        "pg_sleep_for(interval) -> void",
                        "Waits.",
                        a -> sleep(a, a.interval(0).toMicros() / 1e6))
                .volatileResult();
    }

    private static void uuids(Declarations d) {
        d.scalar(
                        "gen_random_uuid uuidv4 random_uuid() -> uuid",
                        "Random UUID.",
                        a -> a.context().randomUuid())
                .volatileResult(Input.LEADER);
        d.scalar("uuidv7([shift interval]) -> uuid", "Time-ordered UUID.", SystemFunctions::timeOrderedUuid)
                .volatileResult(Input.LEADER);
        d.scalar(
                        "uuid_extract_version(uuid) -> smallint",
                        "Version of an RFC 9562 UUID.",
                        a -> a.value(0) instanceof UUID uuid && uuid.variant() == RFC_VARIANT
                                ? (Object) (long) uuid.version()
                                : null)
                .mayReturnNull();
        d.scalar(
                        "uuid_extract_timestamp(uuid) -> timestamptz",
                        "Time in a UUID of version 1 or 7.",
                        a -> timestampOf((UUID) a.value(0)))
                .mayReturnNull();
    }

    private static void session(Declarations d) {
        d.scalar(
                        "session_user() -> name",
                        "User name, regardless of `SET ROLE`.",
                        a -> services(a).sessionUser().name())
                .stable();
        d.scalar(
                        "current_user current_role user() -> name",
                        "Name of the user whose privileges apply.",
                        a -> a.context().session().user())
                .stable();

        d.scalar(
                        "current_database current_catalog() -> name",
                        "Catalog name.",
                        a -> a.context().session().catalog())
                .stable();
        d.scalar(
                        "version() -> text",
                        "The PostgreSQL version whose dialect Tarn follows.",
                        a -> "PostgreSQL 18.0 (Tarn)")
                .stable();
        d.scalar(
                        "pg_client_encoding() -> name",
                        "`UTF8` or `SQL_ASCII`.",
                        a -> services(a).requireSetting("client_encoding"))
                .stable();
        d.scalar("getdatabaseencoding() -> text", "Always `UTF8`.", a -> "UTF8");
        d.scalar(
                        "current_setting(name text, missing_ok boolean = false) -> text",
                        "Value of a setting, like `SHOW`.",
                        a -> setting(a, a.bool(1)))
                .mayReturnNull()
                .stable();
        d.scalar(
                        "set_config(name text, value text, is_local boolean) -> text",
                        "Changes a setting, like `SET`.",
                        SystemFunctions::setConfig)
                .acceptsNulls()
                .volatileResult();
        d.setReturning(
                        "pg_show_all_settings() -> table(name text, setting text, unit text, category text,"
                                + " short_desc text, extra_desc text, context text, vartype text, source text,"
                                + " min_val text, max_val text, enumvals text[], boot_val text, reset_val text,"
                                + " sourcefile text, sourceline integer, pending_restart boolean)",
                        "The rows of `pg_settings`.",
                        a -> services(a).settings().stream()
                                .map(SystemFunctions::settingRow)
                                .iterator())
                .mayReturnNull()
                .stable();
        d.scalar(
                        "tarn_transaction_id() -> text",
                        "ID of the current transaction, if there is one.",
                        a -> services(a).transactionId())
                .mayReturnNull()
                .stable();
        d.scalar(
                        "tarn_transaction_status(id text) -> text",
                        "[Outcome of a transaction](../guide/transactions.md).",
                        a -> transactionStatus(a, a.text(0)))
                .volatileResult();
        d.scalar(
                        "tarn_purge_restore_points() -> bigint; tarn_purge_restore_points(id bigint, erase_statements boolean = false) -> bigint",
                        "[Erases](restore-points.md#purging) the restore point of a migration, or all of them, and returns their number.",
                        SystemFunctions::purgeRestorePoints)
                .acceptsNulls()
                .volatileResult();
    }

    private static Object purgeRestorePoints(Arguments a) {
        SessionServices services = services(a);
        services.authorizer().requireAdministrator("purge restore points");
        if ("on".equals(services.setting("transaction_read_only"))) {
            throw new TarnException(
                    ErrorCode.READ_ONLY_TRANSACTION, "cannot purge restore points in a read-only transaction");
        }
        services.onSideEffect(false);
        Long id = a.count() == 0 || a.isNull(0) ? null : a.integer(0);
        boolean erasesText = a.count() > 1 && !a.isNull(1) && a.bool(1);
        return (long) services.database()
                .purgeRestorePoints(id, erasesText, a.context().cancellation());
    }

    private static Object typeOf(Arguments a) {
        return new OidCasts(OidAlias.REGTYPE, ObjectFunctions.names(a)).require((long) TypeOids.of(a.type(0)));
    }

    private static int compare(Arguments a, int first, int second) {
        if (!a.resultType().isComparable()) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_FUNCTION,
                    "could not identify a comparison function for type " + a.resultType());
        }
        return a.resultType().compare(a.value(first), a.value(second));
    }

    private static @Nullable Object extreme(Arguments a, int sign) {
        int best = 0;
        for (int i = 1; i < a.count(); i++) {
            if (!a.isNull(i) && (a.isNull(best) || sign * compare(a, i, best) > 0)) {
                best = i;
            }
        }
        return a.get(best);
    }

    private static long countNulls(Arguments a) {
        return IntStream.range(0, a.count()).filter(a::isNull).count();
    }

    static SessionServices services(Arguments a) {
        return a.context().session().services();
    }

    static long now(Arguments a) {
        return DateTimes.toMicros(a.context().transactionTime());
    }

    static long localNow(Arguments a) {
        return DateTimes.toLocal(now(a), a.zone());
    }

    private static long clockTime(Arguments a) {
        long unused = now(a); // A migration must not compare the result with a later value of now().
        return DateTimes.toMicros(services(a).env().clock().now());
    }

    private static String sleep(Arguments a, double seconds) {
        Env env = services(a).env();
        Signal cancelled = new Signal();
        try (Cancellation.Registration registration = a.context().cancellation().onCancel(cancelled::set)) {
            env.waits().await(cancelled, env.clock().deadlineAfter((long) Math.max(0, seconds * 1e9)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TarnException(ErrorCode.INTERRUPTED, "interrupted while sleeping", e);
        }
        a.context().cancellation().throwIfCancelled();
        return "";
    }

    /** Creates a version 7 UUID with 12 bits of sub-millisecond time (RFC 9562, section 6.2, method 3). */
    private static UUID timeOrderedUuid(Arguments a) {
        long unused = now(a); // See clockTime.
        long time = services(a).ascendingMicros();
        long micros = a.count() == 0 ? time : a.interval(0).addTo(time, a.zone());
        long high = (Math.floorDiv(micros, 1000) << 16) | 0x7000 | (Math.floorMod(micros, 1000L) * 4096 / 1000);
        return new UUID(high, a.context().entropy().nextUuid().getLeastSignificantBits());
    }

    private static @Nullable Long timestampOf(UUID uuid) {
        return switch (uuid.variant() == RFC_VARIANT ? uuid.version() : 0) {
            case 1 -> uuid.timestamp() / 10 - GREGORIAN_EPOCH_MICROS;
            case 7 -> DateTimes.checkMicros((uuid.getMostSignificantBits() >>> 16) * 1000);
            default -> null;
        };
    }

    private static @Nullable String setting(Arguments a, boolean optional) {
        String name = Collation.lower(a.text(0));
        return optional ? services(a).setting(name) : services(a).requireSetting(name);
    }

    private static @Nullable Object[] settingRow(SessionServices.SettingInfo s) {
        return new @Nullable Object[] {
            s.name(),
            s.value(),
            s.unit(),
            s.category(),
            s.description(),
            s.remark(),
            s.context(),
            s.type(),
            s.source(),
            s.min(),
            s.max(),
            s.choices(),
            s.bootValue(),
            s.resetValue(),
            null,
            null,
            false
        };
    }

    private static @Nullable String setConfig(Arguments a) {
        if (a.isNull(0)) {
            throw new TarnException(ErrorCode.NULL_VALUE_NOT_ALLOWED, "SET requires parameter name");
        }
        return services(a).set(Collation.lower(a.text(0)), (String) a.get(1), !a.isNull(2) && a.bool(2));
    }

    private static String transactionStatus(Arguments a, String id) {
        return services(a).database().status(TransactionId.parse(id.trim())).text();
    }
}
