"""Exercises a server with asyncpg, and prints the results. Usage: asyncpg_client.py ADDRESS"""
import asyncio
import io
import json
import sys

import asyncpg

SCHEMA = """
    CREATE EXTENSION hstore; CREATE EXTENSION citext; CREATE SCHEMA other;
    CREATE TYPE mood AS ENUM ('sad', 'ok');
    CREATE DOMAIN positive AS int CHECK (VALUE > 0);
    CREATE DOMAIN small AS positive CHECK (VALUE < 10);
    CREATE DOMAIN other.tags AS text[];
    CREATE TYPE other.point AS (x small, label varchar(5), moods mood[]);
    CREATE TYPE shape AS (corner other.point, rest other.point[], during daterange);
    CREATE TABLE t (id int PRIMARY KEY, v text, m mood, p positive);
"""

VALUES = {
    "bool": "t", "int2": "-2", "int4": "4", "int8": "8", "float4": "1.5", "float8": "-Infinity", "oid": "4000000000",
    "numeric": "-0.00120", "text": "größe", "varchar": "v", "bpchar": "c", "name": "n", '"char"': "c", "bytea": "\\x00ff",
    "date": "infinity", "time": "01:02:03.5", "timetz": "01:02+03", "timestamp": "1990-01-02 03:04",
    "timestamptz": "2030-01-02 00:00+02", "interval": "1 mon 2 days 00:00:03", "json": '{"a":  1}', "jsonb": '{"a":  1}',
    "jsonpath": "$.a[*]", "uuid": "00000000-0000-0000-0000-000000000005", "inet": "10.0.0.1/8", "cidr": "2001:db8::/32",
    "macaddr": "08:00:2b:01:02:03", "varbit": "101", "tsvector": "a:1 b", "tsquery": "a & !b",
    "int4range": "[1,5]", "numrange": "(,1.5]", "daterange": "empty",
    "tstzrange": "[2030-01-02 00:00+00,)", "int8multirange": "{[1,2),[5,)}", "mood": "ok", "small": "3", "citext": "Ab",
    "hstore": "a=>1, b=>NULL", "other.tags": "{a,NULL}", "other.point": '(1,a,"{sad,ok}")', "t": "(1,,ok,2)",
    "shape": '("(1,a,{})","{""(2,,)"",NULL}","[2020-01-01,)")',
}


async def show(label, awaitable):
    try:
        print(label, repr(await awaitable))
    except asyncpg.PostgresError as e:
        print(label, type(e).__name__, e.schema_name, e.table_name, e.column_name, e.data_type_name, e.constraint_name)


def describe(statement):
    return ([(t.name, t.kind, t.schema) for t in statement.get_parameters()],
            [(a.name, a.type.name, a.type.kind, a.type.schema) for a in statement.get_attributes()])


async def round_trip(db, type_name, expression):
    value = await db.fetchval(f"SELECT {expression}")
    statement = await db.prepare(f"SELECT $1::{type_name} AS value, $1::{type_name}::text AS text")
    return describe(statement), await statement.fetchrow(value)


async def types(db):
    await db.set_builtin_type_codec("hstore", codec_name="pg_contrib.hstore")
    for name, text in VALUES.items():
        await show(name, round_trip(db, name, f"'{text}'::{name}"))
        if name not in ("small", "other.tags"):
            await show(name, round_trip(db, name + "[]", f"ARRAY['{text}'::{name}, NULL]"))
    await show("domains", db.fetchval("SELECT $1::small[]", [1, None]))
    await show("aliases", db.fetchrow("SELECT $1::regclass, $2::regtype[]", "t", ["int4", None]))
    await show("matrix", round_trip(db, "mood[]", "'{{ok},{sad}}'::mood[]"))
    await show("record", db.fetchrow("SELECT (1, 'a'::text, (2.5, 'ok'::mood)), ARRAY[(1, true)], pg_sleep(0)"))
    await show("domain", db.fetchval("SELECT $1::small", 10))
    await show("field", db.fetchval("SELECT $1::other.point", (0, "a", [])))
    await show("label", db.fetchval("SELECT $1::mood", "absent"))
    await db.set_type_codec("jsonb", schema="pg_catalog", encoder=json.dumps, decoder=json.loads)
    await show("codec", db.fetchval("SELECT $1::jsonb || '[2]'", [{"a": None}]))
    await db.set_type_codec("interval", schema="pg_catalog", encoder=tuple, decoder=tuple, format="tuple")
    await show("tuple", db.fetchval("SELECT $1::interval * 2", (1, 2, 3)))


async def statements(db):
    await db.executemany("INSERT INTO t VALUES ($1, $2, $3, $4)", [(n, str(n), "ok", n + 1) for n in range(200)])
    await show("atomic", db.executemany("INSERT INTO t VALUES ($1)", [(500,), (1,)]))
    await show("null", db.execute("INSERT INTO t VALUES ($1)", None))
    await show("many", db.fetchmany("UPDATE t SET v = v || $2 WHERE id = $1 RETURNING v", [(1, "a"), (500, "b")]))
    for sql in ("SELECT * FROM t WHERE id = ANY($1) AND m = $2 AND p > $3 AND v LIKE $4 LIMIT $5 OFFSET $6",
                "INSERT INTO t VALUES ($1, $2, $3, $4) ON CONFLICT (id) DO UPDATE SET p = $5 RETURNING t",
                "SELECT $1, coalesce($2, 1), now() - $3::interval, $4 || 'a', count(*), sum(id), avg(p) FROM t",
                "SELECT * FROM unnest($1::t[]) WHERE id BETWEEN $2 AND $3 OR m IN ($4, $5)", ""):
        print(describe(await db.prepare(sql)))
    await show("rows", db.execute("INSERT INTO t SELECT * FROM unnest($1::t[])", [(300, "x", "sad", 1)]))
    await show("timeout", asyncio.gather(db.execute("SELECT pg_sleep(600)", timeout=0.1), return_exceptions=True))

    # A schema change invalidates the cached statement. asyncpg prepares it again, except in a transaction.
    query = "SELECT * FROM t WHERE id = $1"
    await show("cached", db.fetch(query, 1))
    await db.execute("ALTER TABLE t ADD extra int DEFAULT 7")
    await show("added", db.fetch(query, 1))
    async with db.transaction():
        await db.execute("ALTER TABLE t DROP extra")
        await show("dropped", db.fetch(query, 1))
    await show("rolled back", db.fetch(query, 1))
    await db.execute("ALTER TABLE t DROP extra")
    await db.reload_schema_state()


async def cursors(db):
    async with db.transaction(isolation="serializable", readonly=True, deferrable=True):
        print([row["id"] async for row in db.cursor("SELECT id FROM t WHERE id > $1 ORDER BY id", 180, prefetch=7)])
    async with db.transaction(isolation="repeatable_read"):
        cursor = await db.cursor("SELECT id, m FROM t ORDER BY id")
        await show("first", cursor.fetchrow())
        await show("skipped", cursor.forward(10))
        try:
            async with db.transaction():
                await db.execute("DELETE FROM t WHERE id = 11; SELECT 1 / 0")
        except asyncpg.DivisionByZeroError:
            await show("next", cursor.fetch(2))
        await show("rest", cursor.forward(1000))


async def copy(db):
    await show("records", db.copy_records_to_table("t", records=[(400, "a\tb", "sad", 1), (401, None, None, None)]))
    await show("where", db.copy_records_to_table("t", records=[(402,), (403,)], columns=["id"], where="id > 402"))
    await show("invalid", db.copy_records_to_table("t", records=[(404, 0)], columns=["id", "p"]))
    await show("csv", db.copy_to_table("t", source=io.BytesIO(b"id;v\n405;'a;b'\n"), columns=["id", "v"], format="csv",
                                       header=True, delimiter=";", quote="'", schema_name="public"))
    for options in ({}, {"format": "csv", "header": True, "force_quote": True}, {"format": "binary"}):
        output = io.BytesIO()
        await show("out", db.copy_from_query("SELECT * FROM t WHERE id >= $1 ORDER BY id", 400, output=output, **options))
        print(output.getvalue())


async def pooling(db):
    events = asyncio.Queue()
    await db.add_listener("Jobs", lambda _, pid, channel, payload: events.put_nowait((pid, channel, payload)))
    db.add_log_listener(lambda _, notice: events.put_nowait((notice.severity, notice.sqlstate, notice.message)))
    await db.execute("DO $$ BEGIN RAISE WARNING 'low %', 1; END $$")
    await show("notice", events.get())
    state = """SELECT current_setting('application_name'), current_setting('statement_timeout'),
        ARRAY(SELECT pg_listening_channels())"""
    async with asyncpg.create_pool(sys.argv[1], min_size=1, max_size=1, server_settings={"application_name": "a"}) as pool:
        async with pool.acquire() as pooled:
            await pooled.execute("""SET application_name = b; SET statement_timeout = '1h'; LISTEN other;
                SELECT pg_advisory_lock(1); DECLARE held CURSOR WITH HOLD FOR SELECT 1; NOTIFY "Jobs", 'new'""")
            pid, *event = await events.get()
            print(pid == pooled.get_server_pid(), event, pooled.get_settings().application_name)
            await show("used", pooled.fetchrow(state))
            await show("locked", db.fetchval("SELECT pg_try_advisory_lock(1)"))
        await show("reset", pool.fetchrow(state))
        await show("unlocked", db.fetchval("SELECT pg_try_advisory_lock(1)"))
        await show("closed", pool.execute("FETCH held"))


async def main():
    db = await asyncpg.connect(sys.argv[1])
    print(db.get_server_version().major)
    await db.execute(SCHEMA)
    for part in (types, statements, cursors, copy, pooling):
        await part(db)
    await db.close()


asyncio.run(main())
