"""Exercises a server with psycopg 3. Usage: client.py ADDRESS"""
import sys
from datetime import date, datetime, time, timedelta, timezone
from decimal import Decimal
from uuid import UUID

import psycopg
from psycopg.types.json import Jsonb

VALUES = [True, 7, 2**40, 10**30, 1.5, Decimal("-0.00120"), "größe", b"\0\xff", date(2024, 2, 29), time(1, 2, 3),
          datetime(1990, 1, 2, 3), datetime(2030, 1, 2, tzinfo=timezone.utc), timedelta(3, 4), UUID(int=5),
          [1, None], None]

with psycopg.connect(sys.argv[1]) as db:
    for binary in (False, True):
        query = "SELECT %b" if binary else "SELECT %t"
        for value in VALUES:
            assert db.execute(query, [value], binary=binary).fetchone() == (value,), value
        assert db.execute(query, [Jsonb({"a": [1]})], binary=binary).fetchone() == ({"a": [1]},)

    db.execute("CREATE TABLE t (id int PRIMARY KEY, v text)")
    db.cursor().executemany("INSERT INTO t VALUES (%s, %s)", [(n, str(n)) for n in range(300)])
    with db.cursor().copy("COPY t FROM STDIN") as copy:
        copy.write_row((300, "a\tb"))
    with db.cursor().copy("COPY t TO STDOUT") as copy:
        assert list(copy.rows())[-1] == ("300", "a\tb")
    try:
        with db.transaction():
            db.execute("INSERT INTO t VALUES (1)")
        raise AssertionError("the duplicate was accepted")
    except psycopg.errors.UniqueViolation as error:
        assert error.diag.constraint_name == "t_pkey"
    db.commit()

    assert db.execute("DELETE FROM t WHERE id = ANY(%s)", [[1, 2]], prepare=True).rowcount == 2
    db.rollback()  # also sends DEALLOCATE ALL
    with db.cursor("named") as cursor:
        cursor.execute("SELECT id FROM t WHERE id > %s ORDER BY id", [0])
        assert [row[0] for row in cursor] == list(range(1, 301))
print("ok")
