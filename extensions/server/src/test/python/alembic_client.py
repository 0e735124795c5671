"""Migrates and reflects a schema with Alembic, and prints what it finds. Usage: alembic_client.py ADDRESS"""
import re
import sys
import warnings
from datetime import datetime, timezone

import sqlalchemy as sa
from alembic.autogenerate import produce_migrations, render_python_code
from alembic.migration import MigrationContext
from alembic.operations import Operations
from sqlalchemy import Column, ForeignKey, Index, Table, func, text
from sqlalchemy.dialects import postgresql as pg

warnings.showwarning = lambda message, *rest: print("warning:", message)


def model(second):
    """Returns the first or the second version of the schema."""
    metadata = sa.MetaData(naming_convention={
        "ix": "%(table_name)s_%(column_0_name)s_idx", "uq": "%(table_name)s_%(column_0_name)s_key",
        "fk": "%(table_name)s_%(column_0_name)s_fkey"})
    users = Table(
        "users", metadata,
        Column("id", sa.BigInteger, sa.Identity(always=True, start=10, increment=5), primary_key=True),
        Column("token", sa.Uuid, server_default=func.gen_random_uuid(), nullable=False, unique=True),
        Column("name", sa.String(80 if second else 40), nullable=not second, comment="it's shown" if second else "name"),
        Column("email", pg.CITEXT, nullable=second),
        Column("code", sa.CHAR(3, collation="C"), server_default="abc"),
        Column("active", sa.Boolean, server_default=sa.false() if second else sa.true()),
        Column("mood", sa.Enum("sad", "ok", name="mood"), server_default="ok"),
        Column("age", sa.Integer if second else sa.SmallInteger, server_default="-1"),
        Column("tags", pg.ARRAY(sa.Text), server_default="{}"),
        Column("grid", pg.ARRAY(sa.Integer, dimensions=2), server_default=text("ARRAY[ARRAY[1, 2]]")),
        Column("profile", pg.JSONB if second else pg.JSON),
        Column("options", pg.JSONB, server_default="{}"),
        Column("labels", pg.HSTORE),
        Column("address", pg.INET, server_default="127.0.0.1"),
        Column("created", sa.DateTime(timezone=True), server_default=func.now()),
        Column("seen", pg.TIMESTAMP(precision=3), server_default=text("(now() AT TIME ZONE 'utc')")),
        Column("born", sa.Date, server_default=func.current_date()),
        Column("alarm", sa.Time, server_default="07:30:00"),
        Column("pause", sa.Interval, server_default=text("'1 day'::interval")),
        Column("score", sa.Double, server_default="1.5"),
        Column("photo", sa.LargeBinary),
        Column("bio", sa.Text, server_default=""),
        Column("words", pg.TSVECTOR, sa.Computed("to_tsvector('english'::regconfig, bio)", persisted=True)),
        Column("manager", ForeignKey("users.id", ondelete="CASCADE" if second else "SET NULL")),
        sa.CheckConstraint("age >= -1 AND (name <> '' OR mood IN ('sad', 'ok'))", name="plausible", comment="sanity"),
        comment="people" if second else "accounts")
    Index("users_lower", func.lower(users.c.name), *([users.c.id] if second else []), unique=True)
    Index("users_recent", users.c.created.desc().nulls_last(), users.c.id, postgresql_where=users.c.active)
    Index("users_tags", users.c.tags, postgresql_using="gin")
    Index("users_words", users.c.words, postgresql_using="gin", postgresql_with={"fastupdate": "off"})
    Index("users_trigrams", users.c.bio, postgresql_using="gin", postgresql_ops={"bio": "gin_trgm_ops"})
    Index("users_prefix", users.c.bio, postgresql_ops={"bio": "text_pattern_ops"}, postgresql_include=["age"])
    numbers = sa.Sequence("numbers", start=100, schema="sales", metadata=metadata)
    orders = Table(
        "Orders", metadata,
        Column("id", sa.Integer, primary_key=True),
        Column("number", sa.Integer, server_default=numbers.next_value()),
        Column("user", ForeignKey("users.id", onupdate="CASCADE", deferrable=True, initially="DEFERRED"), index=True),
        Column("state", sa.Enum("new", "paid", name="state", schema="sales"), server_default="new"),
        Column("kind", sa.Enum("a", "b", name="kind", native_enum=False)),
        Column("total", sa.Numeric(12 if second else 10, 2), server_default="0.00"),
        Column("items", pg.DOMAIN("positive", sa.Integer, check="VALUE > 0", default=text("1"))),
        Column("period", pg.TSTZRANGE),
        sa.UniqueConstraint("user", "number", name="once"),
        sa.UniqueConstraint("number", name="numbered", postgresql_nulls_not_distinct=second),
        schema="sales")
    Index("orders_open", orders.c.total, postgresql_where=text("state = 'new' AND total > 0"))
    if second:
        users.append_column(Column("rank", sa.Integer, nullable=False, server_default=text("1 + 2")))
        Index("users_profile", users.c.profile, postgresql_using="gin", postgresql_ops={"profile": "jsonb_path_ops"})
        Index("users_city", text("(profile ->> 'city')"), _table=users)
        Table("lines", metadata,
              Column("user", sa.BigInteger, primary_key=True), Column("number", sa.Integer, primary_key=True),
              sa.ForeignKeyConstraint(["user", "number"], [orders.c.user, orders.c.number]))
    else:
        users.append_column(Column("legacy", sa.REAL, index=True))
        Table("scratch", metadata, Column("id", sa.SmallInteger, primary_key=True))
    return metadata


def autogenerate(connection, metadata):
    """Prints and runs the migration to the given schema, and returns whether it was empty."""
    context = MigrationContext.configure(
        connection, opts={"compare_type": True, "compare_server_default": True, "include_schemas": True})
    operations = produce_migrations(context, metadata).upgrade_ops
    code = render_python_code(operations, migration_context=context)
    print(code)
    scope = {"op": Operations(context), "sa": sa, "postgresql": pg, "Text": sa.Text, "Integer": sa.Integer}
    exec("def upgrade():\n    " + code + "\nupgrade()", scope)
    connection.commit()
    return operations.is_empty()


def reflect(connection):
    inspector = sa.inspect(connection)
    for schema in inspector.get_schema_names():
        if schema != "information_schema":
            print(schema, inspector.get_enums(schema), inspector.get_domains(schema))
            print(sorted(inspector.get_sequence_names(schema)))
            for part in "columns pk_constraint foreign_keys indexes unique_constraints check_constraints " \
                        "table_comment table_options".split():
                for table, found in sorted(getattr(inspector, "get_multi_" + part)(schema).items()):
                    for item in found if isinstance(found, list) else [found]:
                        print(table, part, re.sub(" at 0x[0-9a-f]+", "", repr(item)))


with sa.create_engine(sys.argv[1].replace("postgresql:", "postgresql+psycopg:")).connect() as db:
    db.execute(text("CREATE EXTENSION citext; CREATE EXTENSION hstore; CREATE EXTENSION pg_trgm;"
                    "CREATE SCHEMA sales; CREATE SEQUENCE sales.numbers START 100"))
    for version in (model(False), model(True)):
        assert not autogenerate(db, version)
        reflect(db)
        assert autogenerate(db, version), "the second migration found changes"
        people = version.tables["users"]
        insert = people.insert().values(
            name=str(len(people.c)) + str(len(people.indexes)), email="A@b", bio="Running dogs", profile={"city": "Oslo"},
            created=datetime(2030, 1, 2, tzinfo=timezone.utc))
        db.execute(version.tables["sales.Orders"].insert().values(user=db.execute(insert).inserted_primary_key.id))
        print(db.execute(sa.select(*(c for c in people.c if c.name not in ("token", "created", "seen", "born")))
                         .order_by(people.c.id)).all())
        print(db.execute(version.tables["sales.Orders"].select().order_by("id")).all())
        db.commit()
    version.drop_all(db)
    reflect(db)
