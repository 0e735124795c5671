-- The objects that tables may depend on. PostgresSource defines the relations that do not start with "pg_".

SELECT 'locale ' || locale, format('SET DATABASE ICU_LOCALE %L', locale)
FROM pg_database d, to_jsonb(d) j, coalesce(j ->> 'datlocale', j ->> 'daticulocale') locale
WHERE datname = current_database() AND j ->> 'datlocprovider' = 'i';

SELECT format('schema %I', nspname), format('CREATE SCHEMA IF NOT EXISTS %I', nspname)
FROM namespace WHERE oid NOT IN (TABLE member);

SELECT format('extension %I', extname),
    format('CREATE EXTENSION IF NOT EXISTS %I SCHEMA %s', extname, extnamespace::regnamespace)
FROM pg_extension WHERE extname <> 'plpgsql' ORDER BY oid;

SELECT 'collation ' || name,
    format('CREATE COLLATION %s (provider = %s, locale = %L, deterministic = %s%s)', name,
        CASE collprovider WHEN 'i' THEN 'icu' WHEN 'b' THEN 'builtin' ELSE 'libc' END,
        coalesce(j ->> 'colllocale', j ->> 'colliculocale', collcollate), collisdeterministic::text,
        ', rules = ' || quote_literal(j ->> 'collicurules'))
FROM pg_collation c, to_jsonb(c) j, format('%s.%I', collnamespace::regnamespace, collname) name
WHERE collnamespace IN (SELECT oid FROM namespace) AND c.oid NOT IN (TABLE member);

SELECT 'sequence ' || name, format('CREATE SEQUENCE %s AS %s %s', name, seqtypid::regtype, options)
FROM sequence WHERE deptype IS DISTINCT FROM 'i';

SELECT 'type ' || name, CASE typtype
    WHEN 'e' THEN format('CREATE TYPE %s AS ENUM (%s)', name,
        (SELECT string_agg(quote_literal(enumlabel), ', ' ORDER BY enumsortorder) FROM pg_enum WHERE enumtypid = t.oid))
    WHEN 'c' THEN format('CREATE TYPE %s AS (%s)', name,
        (SELECT string_agg(format('%I %s%s', attname, type, collation_clause), ', ' ORDER BY attnum)
         FROM attribute WHERE attrelid = typrelid))
    WHEN 'r' THEN (SELECT format('CREATE TYPE %s AS RANGE (subtype = %s%s)', name, rngsubtype::regtype,
            ', multirange_type_name = ' || (to_jsonb(r) ->> 'rngmultitypid')::oid::regtype)
        FROM pg_range r WHERE rngtypid = t.oid)
    WHEN 'd' THEN format('CREATE DOMAIN %s AS %s%s%s', name, format_type(typbasetype, typtypmod),
        (SELECT format(' COLLATE %s.%I', collnamespace::regnamespace, collname) FROM pg_collation
         WHERE oid = typcollation AND collname <> 'default'),
        CASE WHEN typnotnull THEN ' NOT NULL' END)
    END
FROM type t
WHERE typtype IN ('e', 'r', 'd') OR (typtype = 'b' AND typcategory <> 'A')
    OR typrelid IN (SELECT oid FROM relation WHERE relkind = 'c')
ORDER BY oid;

SELECT 'routine ' || name, CASE
    WHEN prokind = 'a' THEN (
        SELECT format('CREATE AGGREGATE %s (sfunc = %s, stype = %s%s%s)', name, aggtransfn, aggtranstype::regtype,
            ', finalfunc = ' || nullif(aggfinalfn::oid, 0)::regproc, ', initcond = ' || quote_literal(agginitval))
        FROM pg_aggregate WHERE aggfnoid = r.oid AND aggkind = 'n' AND NOT aggfinalextra AND provariadic = 0)
    WHEN lanname IN ('sql', 'plpgsql') THEN pg_get_functiondef(r.oid)
    END
FROM routine r JOIN pg_language l ON l.oid = prolang ORDER BY r.oid;

SELECT format('constraint %I on %s', conname, name),
    format('ALTER DOMAIN %s ADD CONSTRAINT %I %s', name, conname, pg_get_constraintdef(c.oid))
FROM pg_constraint c JOIN type t ON t.oid = contypid WHERE contype = 'c' AND convalidated;
