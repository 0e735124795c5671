-- The objects that are created after the rows. PostgresSource defines the relations that do not start with "pg_".

SELECT format('%s %s of %s', CASE WHEN relispartition THEN 'partition' ELSE 'inheritance' END, name,
    inhparent::regclass),
    'ALTER TABLE ' || inhparent::regclass || ' ATTACH PARTITION ' || name || ' ' || pg_get_expr(relpartbound, r.oid)
FROM pg_inherits JOIN relation r ON r.oid = inhrelid WHERE relkind IN ('r', 'p') ORDER BY r.oid;

SELECT format('%s of column %s.%I', CASE deptype WHEN 'i' THEN 'identity' ELSE 'sequence' END, owner, attname),
    CASE deptype
    WHEN 'i' THEN format('ALTER TABLE %s ALTER %I ADD GENERATED %s AS IDENTITY (SEQUENCE NAME %s %s)', owner, attname,
        CASE attidentity WHEN 'a' THEN 'ALWAYS' ELSE 'BY DEFAULT' END, name, options)
    ELSE format('ALTER SEQUENCE %s OWNED BY %s.%I', name, owner, attname)
    END
FROM sequence WHERE deptype IN ('a', 'i');

SELECT 'default of domain ' || name, format('ALTER DOMAIN %s SET DEFAULT %s', name, pg_get_expr(typdefaultbin, 0))
FROM type WHERE typtype = 'd' AND typdefaultbin IS NOT NULL;

SELECT format('constraint %I on %s', conname, name),
    format('ALTER DOMAIN %s ADD CONSTRAINT %I %s', name, conname, pg_get_constraintdef(c.oid))
FROM pg_constraint c JOIN type t ON t.oid = contypid WHERE NOT convalidated;

-- A partitioned table passes its constraints, indexes and triggers to its partitions.
SELECT format('constraint %I on %s', conname, name),
    format('ALTER TABLE %s ADD CONSTRAINT %I %s', name, conname, pg_get_constraintdef(c.oid))
FROM pg_constraint c JOIN relation r ON r.oid = conrelid
WHERE (contype IN ('c', 'u', 'x') OR (contype = 'n' AND NOT convalidated)) AND relkind <> 'f'
    AND conparentid = 0 AND (conislocal OR NOT relispartition)
ORDER BY c.oid;

SELECT 'view ' || name,
    format('CREATE %s VIEW %s %s AS %s %s', CASE relkind WHEN 'm' THEN 'MATERIALIZED' END, name,
        CASE relkind WHEN 'v' THEN 'WITH (' || array_to_string(reloptions, ', ') || ')' END,
        rtrim(pg_get_viewdef(oid), ';'), CASE WHEN NOT relispopulated THEN 'WITH NO DATA' END)
FROM relation WHERE relkind IN ('v', 'm') ORDER BY oid;

SELECT format('default of column %s.%I', name, attname),
    format('ALTER %s %s ALTER %I SET DEFAULT %s', CASE relkind WHEN 'v' THEN 'VIEW' ELSE 'TABLE ONLY' END, name,
        attname, expression)
FROM attribute JOIN relation r ON r.oid = attrelid WHERE atthasdef AND attgenerated = '' AND relkind <> 'f';

SELECT 'index ' || name, CASE WHEN indisvalid THEN replace(pg_get_indexdef(r.oid), ' ON ONLY ', ' ON ') END
FROM pg_index JOIN relation r ON r.oid = indexrelid
WHERE indrelid IN (SELECT oid FROM relation) AND NOT relispartition
    AND r.oid NOT IN (SELECT conindid FROM pg_constraint WHERE contype IN ('p', 'u', 'x'))
ORDER BY r.oid;

SELECT format('constraint %I on %s', conname, name),
    format('ALTER TABLE %s ADD CONSTRAINT %I %s', name, conname, pg_get_constraintdef(c.oid))
FROM pg_constraint c JOIN relation r ON r.oid = conrelid WHERE contype = 'f' AND conparentid = 0 ORDER BY c.oid;

SELECT format('trigger %I on %s', tgname, name),
    pg_get_triggerdef(t.oid) || CASE tgenabled WHEN 'O' THEN '' ELSE format('; ALTER TABLE %s %s TRIGGER %I', name,
        CASE tgenabled WHEN 'D' THEN 'DISABLE' WHEN 'R' THEN 'ENABLE REPLICA' ELSE 'ENABLE ALWAYS' END, tgname) END
FROM pg_trigger t JOIN relation r ON r.oid = tgrelid
WHERE NOT tgisinternal AND coalesce(to_jsonb(t) ->> 'tgparentid', '0') = '0' ORDER BY t.oid;

SELECT format('statistics %s.%I', stxnamespace::regnamespace, stxname), pg_get_statisticsobjdef(oid)
FROM pg_statistic_ext WHERE stxrelid IN (SELECT oid FROM relation) ORDER BY oid;

SELECT format('comment on %s %s', o.type, identity),
    format('COMMENT ON %s %s IS %L', CASE WHEN objsubid > 0 THEN 'COLUMN' WHEN o.type ~ 'constraint' THEN 'CONSTRAINT'
        WHEN o.type = 'statistics object' THEN 'STATISTICS' ELSE o.type END,
        CASE o.type WHEN 'domain constraint' THEN replace(identity, ' on ', ' on domain ') ELSE identity END,
        description)
FROM pg_description, pg_identify_object(classoid, objoid, objsubid) o
WHERE objoid >= 16384 AND objoid NOT IN (TABLE member) AND o.type NOT IN ('extension', 'schema')
    OR o.type = 'large object' OR o.type = 'schema' AND objoid IN (SELECT oid FROM namespace WHERE nspname <> 'public');

-- The objects that are not imported.
SELECT o.type || ' ' || identity, NULL
FROM (SELECT tableoid, oid FROM pg_policy
    UNION ALL SELECT tableoid, oid FROM pg_rewrite WHERE rulename <> '_RETURN'
    UNION ALL SELECT tableoid, oid FROM pg_class WHERE relkind NOT IN ('r', 'p', 'i', 'I', 'S', 't', 'v', 'm', 'c')
    UNION ALL SELECT tableoid, oid FROM pg_foreign_server
    UNION ALL SELECT tableoid, oid FROM pg_event_trigger
    UNION ALL SELECT tableoid, oid FROM pg_publication
    UNION ALL SELECT tableoid, oid FROM pg_operator
    UNION ALL SELECT tableoid, oid FROM pg_opclass
    UNION ALL SELECT tableoid, oid FROM pg_cast
    UNION ALL SELECT tableoid, oid FROM pg_conversion
    UNION ALL SELECT tableoid, oid FROM pg_ts_config
    UNION ALL SELECT tableoid, oid FROM pg_ts_dict
    UNION ALL SELECT tableoid, oid FROM pg_default_acl) other (class, oid),
    pg_identify_object(class, oid, 0) o
WHERE oid >= 16384 AND oid NOT IN (SELECT objid FROM pg_depend WHERE deptype IN ('e', 'i'))
UNION ALL SELECT 'default collation ' || datcollate, NULL FROM pg_database d
    WHERE datname = current_database() AND coalesce(to_jsonb(d) ->> 'datlocprovider', 'c') = 'c'
        AND datcollate !~ '^(C|POSIX)([.]|$)'
UNION ALL SELECT 'row security of ' || name, NULL FROM relation WHERE relrowsecurity
UNION ALL SELECT 'privileges on ' || name, NULL FROM relation r
    WHERE EXISTS (SELECT FROM aclexplode(relacl) WHERE grantee <> relowner)
        OR EXISTS (SELECT FROM pg_attribute WHERE attrelid = r.oid AND attacl IS NOT NULL)
UNION ALL SELECT 'privileges on ' || name, NULL FROM routine WHERE proacl IS NOT NULL
UNION ALL SELECT format('privileges on schema %I', nspname), NULL FROM namespace
    WHERE nspname <> 'public' AND EXISTS (SELECT FROM aclexplode(nspacl) WHERE grantee <> nspowner)
UNION ALL SELECT 'setting ' || split_part(unnest(setconfig), '=', 1), NULL FROM pg_db_role_setting
    WHERE setdatabase = (SELECT oid FROM pg_database WHERE datname = current_database())
UNION ALL SELECT format('privileges on large objects (%s)', count(*)), NULL FROM pg_largeobject_metadata
    WHERE EXISTS (SELECT FROM aclexplode(lomacl) WHERE grantee <> lomowner) HAVING count(*) > 0;
