-- The cases of AccessPathsTest. A leading comment is the largest number of rows that a statement may read.
-- <<a|b>> stands for a value, which is tried as a literal and as a parameter: first a, and then b with the same cache.

SET TIME ZONE 'America/New_York';
CREATE TABLE orders (id bigint, customer int NOT NULL, status varchar(10) NOT NULL, created timestamp NOT NULL,
    shipped timestamptz, due date, total numeric(8, 2), weight numeric, code char(6), email varchar(40), phone text,
    paid boolean, data jsonb, note text, PRIMARY KEY (id));
INSERT INTO orders SELECT n, n % 600, CASE WHEN n % 500 = 0 THEN 'open' WHEN n % 3 = 0 THEN 'void' ELSE 'done' END,
    timestamp '2024-01-01' + (n + 1) / 2 * interval '2 min',
    CASE WHEN n % 700 > 0 THEN timestamptz '2024-03-08 00:00Z' + n * interval '1 min' END, date '2020-01-01' + n / 3,
    n * 7 % 6000 * 0.25, n * 0.1, 'c' || n, 'user' || n || '@example.com', '5' || n,
    nullif(n % 400 > 0, n % 800 = 0 AND n < 900),
    jsonb_build_object('ref', 'r' || n), 'note ' || n FROM generate_series(1, 6000) n;
UPDATE orders SET paid = true WHERE id % 400 > 0;
CREATE INDEX ON orders (customer);
CREATE INDEX ON orders (status, created);
CREATE INDEX ON orders (created);
CREATE INDEX ON orders (shipped);
CREATE INDEX ON orders (due);
CREATE INDEX ON orders (total DESC);
CREATE INDEX ON orders (weight);
CREATE INDEX ON orders (code);
CREATE UNIQUE INDEX ON orders (email);
CREATE INDEX ON orders (phone);
CREATE INDEX ON orders (paid);
CREATE INDEX ON orders (upper(email));
CREATE INDEX ON orders ((data ->> 'ref'));
CREATE TABLE item (kind int, number int, state text, rank int, at timestamp, PRIMARY KEY (kind, number));
INSERT INTO item SELECT n % 3, n, CASE WHEN n % 200 = 0 THEN 'new' WHEN n % 200 = 1 THEN 'retry'
    ELSE 'old' END, n % 1000,
    timestamp '2024-03-09 20:00' + n % 1500 * interval '30 s' + n / 1500 * interval '238 days'
    FROM generate_series(0, 2999) n;
CREATE INDEX ON item (rank) WHERE state IN ('new', 'retry');
CREATE INDEX ON item (at);

-- Values

/* 12 */ SELECT note FROM orders WHERE created BETWEEN <<'2024-01-02 10:00'>> AND <<'2024-01-02 10:10'>>;
/* 12 */ UPDATE orders SET note = 'x' WHERE created >= <<'2024-01-02 10:00'>> AND created < <<'2024-01-02 10:10'>>;
/* 12 */ DELETE FROM orders WHERE created > <<'2024-01-05 03:50'>>;
/* 20 */ SELECT note FROM orders WHERE status = <<'open'|'done'>> AND customer = <<400|7>> FOR UPDATE;
/* 20 */ SELECT note FROM orders WHERE status = <<'done'|'open'>> AND due > <<'2025-06-20'|'2020-01-01'>>;
/* 40 */ SELECT note FROM orders WHERE status = <<'open'|'done'|'none'>> ORDER BY due, id LIMIT <<3>>;
/* 20 */ SELECT note FROM orders WHERE status = ANY (<<'{open}'|'{open,none,NULL}'>>);
/* 40 */ SELECT note FROM orders WHERE customer IN (<<1>>, <<2>>, <<3|NULL>>);
/* 12 */ SELECT note FROM orders WHERE email LIKE <<'user123%'|'user77_@%'|NULL>>;
/* 12 */ SELECT note FROM orders WHERE email::text LIKE <<'user123'>> || '%' ESCAPE '!';
/* 12 */ SELECT note FROM orders WHERE upper(email::text) LIKE upper(<<'user123%'>>);
/* 12 */ SELECT note FROM orders WHERE starts_with(phone, <<'5123'>>);
/* 6000 */ SELECT note FROM orders WHERE email LIKE <<'user123%'|'%r123%'|'_ser12@%'>>;
/* 12 */ SELECT note FROM orders WHERE (<<7|NULL>>::int IS NULL OR customer = <<7|NULL>>)
    AND (<<NULL|'55'>> IS NULL OR phone = <<NULL|'55'>>);
/* 12 */ SELECT note FROM orders WHERE customer = coalesce(<<7|NULL>>, customer)
    AND phone = coalesce(<<NULL|'55'>>, phone);
/* 15 */ SELECT note FROM orders WHERE CASE WHEN <<true|false>> THEN customer = 7 ELSE status = 'open' END;
/* 12 */ SELECT note FROM orders WHERE <<0|2>> <> 0 AND customer = 10 / <<0|2>>;
/* 0 */ SELECT count(*) FROM orders WHERE note > 'a' AND <<1>> = <<0>>;
/* 30 */ SELECT number FROM item WHERE state = <<'new'|'retry'>>;
/* 3000 */ SELECT number FROM item WHERE state = <<'new'|'old'|NULL>> AND rank = <<200|5>>;
/* 12 */ SELECT note FROM orders WHERE created > (SELECT max(created) FROM orders) - interval '5 min';
/* 60 */ SELECT note FROM item i JOIN orders ON due BETWEEN date '2020-01-01' + i.rank AND date '2020-01-02' + i.rank
    WHERE kind = 1 AND number < <<20>>;
/* 0 */ SELECT note FROM orders WHERE shipped > now() - interval '1 day';
/* 0 */ SELECT note FROM orders WHERE due >= current_date + <<10000>>::int;
/* 12 */ SELECT note FROM orders WHERE shipped IS NOT DISTINCT FROM <<NULL|'2024-03-08 00:05Z'>>;
/* 20 */ SELECT note FROM orders WHERE paid IS NOT TRUE;
/* 20 */ SELECT note FROM orders WHERE paid = <<false>>;
/* 12 */ SELECT note FROM orders WHERE NOT (total >= <<2>>);
/* 12 */ SELECT note FROM orders WHERE due > <<'2020-01-01'|'2025-06-20'>> AND due > <<'2025-06-20'|'2020-01-01'>>;
/* 1 */ SELECT note FROM orders WHERE data ->> <<'ref'>> = <<'r17'>>;
/* 6000 */ SELECT note FROM orders WHERE data ->> <<'ref'|'other'>> = <<'r17'>>;

-- Orders

/* 20 */ SELECT note FROM orders ORDER BY created DESC, id DESC LIMIT <<20>>;
/* 32 */ SELECT note FROM orders ORDER BY created DESC, id LIMIT <<20>>;
/* 32 */ SELECT note FROM orders ORDER BY due, note DESC LIMIT <<10>> OFFSET <<5>>;
/* 200 */ SELECT note FROM orders ORDER BY customer, note LIMIT 45;
/* 20 */ SELECT note FROM orders ORDER BY shipped DESC NULLS LAST, id DESC LIMIT 20;
/* 20 */ SELECT note FROM orders ORDER BY shipped NULLS FIRST, id LIMIT 20;
/* 20 */ SELECT note FROM orders ORDER BY total DESC NULLS LAST, id LIMIT 20;
/* 5 */ SELECT note FROM orders WHERE customer = <<7>> ORDER BY id DESC LIMIT 5;
/* 5 */ SELECT note FROM orders WHERE paid AND id > <<3000>> ORDER BY id LIMIT 5 FOR UPDATE SKIP LOCKED;
/* 10 */ SELECT note FROM orders WHERE status IN (<<'open'>>, <<'void'|'open'>>)
    ORDER BY created DESC, id DESC LIMIT 10;
/* 10 */ SELECT note FROM orders WHERE status IN ('void', 'done') ORDER BY status DESC, created DESC, id DESC LIMIT 10;
/* 10 */ SELECT state FROM item WHERE kind = ANY (<<'{0,2}'>>) AND number > 100 ORDER BY number LIMIT 10;
/* 32 */ SELECT note FROM orders WHERE (created, id) < (<<'2024-01-03'>>, <<2880>>)
    ORDER BY created DESC, id DESC LIMIT 10;
/* 32 */ SELECT note FROM orders WHERE (paid, id) > (<<true>>, <<5000>>) ORDER BY paid, id LIMIT 10;
/* 32 */ SELECT note FROM orders WHERE paid > <<true>> OR (paid = <<true>> AND id > <<5000>>)
    ORDER BY paid, id LIMIT 10;
/* 32 */ SELECT note FROM orders WHERE status > <<'done'>> OR status = <<'done'>>
    AND (created > <<'2024-01-04'>> OR created = <<'2024-01-04'>> AND id > <<4319>>)
    ORDER BY status, created, id LIMIT 10;
/* 32 */ SELECT note FROM orders WHERE status = 'done' AND created >= '2024-01-01' AND created < '2025-01-01'
    AND (created < <<'2024-01-02'>> OR created = <<'2024-01-02'>> AND id < <<1440>>)
    ORDER BY created DESC, id DESC LIMIT 10;
/* 32 */ SELECT note FROM orders WHERE created < <<'2024-01-02'>> OR created = <<'2024-01-02'>> AND id > <<1439>>
    ORDER BY created DESC, id LIMIT 10;
/* 32 */ SELECT DISTINCT due FROM orders ORDER BY due DESC LIMIT 5;
/* 32 */ SELECT DISTINCT note, created FROM orders ORDER BY created, note LIMIT 5;
/* 32 */ SELECT count(*) FROM (SELECT DISTINCT due FROM orders LIMIT 5) s;
/* 200 */ SELECT customer, count(*), max(note) FROM orders GROUP BY customer ORDER BY customer LIMIT <<10>>;
/* 200 */ SELECT customer, status, sum(total) FROM orders GROUP BY 1, 2 HAVING count(*) > 1 ORDER BY 1 DESC, 2 LIMIT 5;
/* 32 */ SELECT DISTINCT ON (due) note FROM orders ORDER BY due, note DESC LIMIT 5;
/* 64 */ SELECT id FROM orders UNION ALL SELECT number::bigint FROM item WHERE kind = 1 ORDER BY 1 DESC LIMIT 10;
/* 64 */ SELECT * FROM (SELECT 'o' AS k, created FROM orders UNION ALL SELECT 'i', at FROM item) u
    ORDER BY 2, 1 LIMIT 10;
/* 4 */ SELECT DISTINCT status FROM orders;
/* 4 */ SELECT status, max(created) FROM orders GROUP BY status ORDER BY 1;
/* 3 */ SELECT kind, min(number) FROM item WHERE kind >= <<1>> GROUP BY kind;
/* 4 */ SELECT DISTINCT ON (status) note FROM orders ORDER BY status DESC, created DESC, id DESC;
/* 210 */ SELECT note FROM orders WHERE status = <<'done'>> ORDER BY created, id LIMIT <<10>> OFFSET <<200>>;
/* 64 */ SELECT created FROM orders UNION SELECT at FROM item ORDER BY 1 DESC LIMIT 5;
/* 32 */ SELECT count(*) FROM (SELECT note FROM orders ORDER BY due FETCH FIRST 4 ROWS WITH TIES) s;
/* 32 */ SELECT * FROM (SELECT DISTINCT ON (due) due, id FROM orders ORDER BY due, id) s ORDER BY due LIMIT 3;
/* 64 */ SELECT id, rank() OVER w, lead(note) OVER w, sum(total) OVER w FROM orders WINDOW w AS (ORDER BY id DESC)
    ORDER BY id DESC LIMIT <<20>>;
/* 160 */ SELECT id, dense_rank() OVER w, count(*) OVER w FROM orders WINDOW w AS (ORDER BY due)
    ORDER BY due, id LIMIT 9;
/* 200 */ SELECT id, n FROM (SELECT id, customer, count(*) OVER w AS n, row_number() OVER w AS place FROM orders
    WINDOW w AS (PARTITION BY customer ORDER BY total, id ROWS BETWEEN 1 PRECEDING AND 2 FOLLOWING)) s
    WHERE place <= 2 ORDER BY customer DESC, id LIMIT 6;
/* 32 */ SELECT count(*) FROM (SELECT DISTINCT note FROM orders LIMIT 5) s;
/* 2000 */ SELECT note FROM orders WHERE created < <<'2024-01-01 04:00'|'2024-01-05'>> ORDER BY id DESC LIMIT 20;
/* 2000 */ SELECT id FROM orders WHERE due > <<'2025-03-01'>> ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED;
/* 0 */ SELECT count(1) FROM orders;
/* 32 */ SELECT note FROM orders WHERE note LIKE '%e%' AND data IS NOT NULL AND length(note) > 3 AND data - 'ref' = '{}'
    AND lower(note) = note ORDER BY created DESC, id DESC LIMIT 5;
/* 4 */ SELECT min(id), max(id), min(created), max(shipped) FROM orders;
/* 2 */ SELECT min(created), max(created) FROM orders WHERE status IN (<<'void'>>, <<'done'>>);
/* 1 */ SELECT max(id) FROM orders WHERE paid = <<true|false>>;
/* 0 */ SELECT count(id) FROM orders;
/* 6000 */ SELECT count(shipped) FROM orders;
/* 10 */ SELECT note FROM orders WHERE status IN ('void', 'done') ORDER BY status, created DESC, id DESC LIMIT 10;
/* 20 */ SELECT note FROM orders ORDER BY status DESC, created, id LIMIT <<10>> OFFSET <<10>>;
/* 32 */ SELECT note FROM orders WHERE status IN ('open', 'void') AND (created < <<'2024-01-02'>> OR created > '2024-01-04')
    ORDER BY status, created DESC, id DESC LIMIT 12;
/* 32 */ SELECT state FROM item WHERE (kind, number) > (<<0>>, <<2990>>) ORDER BY kind, number DESC LIMIT 10;
/* 4 */ SELECT DISTINCT ON (status) note FROM orders ORDER BY status, created DESC, id DESC;
/* 2 */ SELECT min(id), count(*), max(created) FROM orders;

-- Nested conditions

/* 20 */ SELECT note FROM orders WHERE created NOT BETWEEN <<'2024-01-01 00:05'>> AND <<'2024-01-05 03:55'>>;
/* 12 */ SELECT note FROM orders WHERE NOT (id > <<9>> OR customer = 3);
/* 12 */ SELECT note FROM orders WHERE <<7>> IN (id, customer);
/* 12 */ SELECT note FROM orders WHERE (customer = 7) IS TRUE AND (id > 9) = <<true|false|NULL>>;
/* 12 */ SELECT note FROM orders o WHERE EXISTS (SELECT FROM item WHERE number = o.id AND kind = 1 AND number < 9) = <<true>>;
/* 0 */ SELECT note FROM orders WHERE false;
/* 1 */ SELECT note, rank FROM orders LEFT JOIN item ON <<1>> = 0 WHERE id = 7;
/* 32 */ SELECT count(*) FROM (SELECT FROM (SELECT 'o' AS k FROM orders UNION ALL SELECT 'i' FROM item) u
    WHERE k = <<'i'|'o'>> LIMIT 5) s;
/* 12 */ SELECT note FROM orders WHERE customer = 7 AND due > ALL (SELECT due FROM orders WHERE due < <<'2022-01-01'>>);
/* 12 */ SELECT note FROM orders WHERE customer = 7 AND shipped <= ALL (SELECT shipped FROM orders);
/* 3001 */ SELECT count(*) FROM item i WHERE EXISTS (SELECT FROM orders WHERE customer > i.number);

-- Several searches

/* 2 */ SELECT note FROM orders WHERE email = <<'user5@example.com'>> OR phone = <<'57'|'55'|NULL>>;
/* 25 */ UPDATE orders SET customer = 7, phone = '57' WHERE customer = <<7>> OR phone = <<'58'>> OR status = 'open';
/* 25 */ SELECT note FROM orders WHERE note <> 'note 7' AND (customer IN (7, 8) OR id = 607 OR code = 'c9') FOR UPDATE;
/* 25 */ SELECT note FROM orders WHERE id = 600 OR 10 / (id - 600) = 0 AND customer = 0;
/* 20 */ SELECT note FROM orders WHERE shipped IS NULL OR shipped > <<'2024-03-12 03:55Z'>>;
/* 80 */ SELECT note FROM orders WHERE status = <<'open'>> OR customer = <<7>> ORDER BY created DESC, id DESC LIMIT 5;
/* 15 */ SELECT note FROM orders o WHERE id = <<607>> OR customer IN (SELECT rank FROM item WHERE kind = 1
    AND number = <<7>>);
/* 15 */ SELECT note FROM orders WHERE email LIKE <<'user123%'>> OR id IN (SELECT rank FROM item WHERE kind = 1
    AND number = 7);
/* 15 */ DELETE FROM orders WHERE id IN (SELECT number FROM item WHERE kind = 1 AND number < <<9>>)
    OR phone = <<'54'|'55'>>;
/* 25 */ SELECT note FROM orders o WHERE customer = <<7>>
    OR EXISTS (SELECT FROM item WHERE number = o.id AND kind = 1 AND number < 20) FOR UPDATE;
/* 12 */ SELECT note FROM orders o WHERE <<'x'>> IS NULL OR id IN (SELECT number FROM item WHERE kind = 1
    AND number < 9);
/* 12010 */ SELECT (SELECT count(*) FROM orders WHERE i.rank <> 0 AND id = 10 / i.rank OR phone = '57') FROM item i
    WHERE kind = 0 AND number < 4;
/* 2 */ SELECT rank FROM item WHERE kind = <<1>> AND number = <<4>> OR kind = <<2>> AND number = <<5>>;
/* 2 */ SELECT rank FROM item WHERE (kind, number) IN ((<<1>>, <<4>>), (<<2>>, <<5|NULL>>));
/* 1 */ SELECT rank FROM item WHERE number = <<77>>;
/* 10 */ DELETE FROM item WHERE number BETWEEN <<71>> AND <<80>>;

-- Other types

/* 0 */ SELECT note FROM orders WHERE created > CURRENT_TIMESTAMP;
/* 12 */ SELECT note FROM orders WHERE created < <<'2024-01-01 05:10Z'>>::timestamptz;
/* 6 */ SELECT note FROM orders WHERE due = <<'2020-01-05 05:00Z'|'2020-01-05 06:00Z'>>::timestamptz;
/* 12 */ SELECT note FROM orders WHERE shipped BETWEEN <<'2024-03-09'>>::date AND <<'2024-03-09 00:10'>>::timestamp;
/* 130 */ SELECT number FROM item WHERE at = <<'2024-03-10 07:30Z'|'2024-11-03 05:30Z'|'2024-11-03 06:30Z'>>::timestamptz;
/* 160 */ SELECT number FROM item WHERE at >= <<'2024-03-10 06:55Z'|'2024-11-03 05:55Z'>>::timestamptz
    AND at < <<'2024-03-10 07:05Z'|'2024-11-03 06:05Z'>>::timestamptz;
/* 1 */ SELECT note FROM orders WHERE id = <<17|17.5|'NaN'|'-Infinity'>>::float8;
/* 10 */ SELECT note FROM orders WHERE weight <= <<0.3|'-Infinity'>>::float8 OR weight > <<599.7|'NaN'>>::float8;
/* 2 */ SELECT note FROM orders WHERE total IN (<<1.25>>::float8, <<2.5>>::real);
/* 11 */ SELECT note FROM orders WHERE customer::bigint = <<7|3000000000>>;
/* 1 */ SELECT note FROM orders WHERE code = <<'c7'|'c7 '>>::text;
/* 1 */ SELECT note FROM orders WHERE phone = <<'57'>>::char(8);
/* 1 */ SELECT note FROM orders WHERE email = <<'user5@example.com'>>::char(30);

-- The subnets of a network
CREATE TABLE visitor (address inet, network cidr);
INSERT INTO visitor SELECT inet '10.0.0.0' + i, inet '10.0.0.0' + i FROM generate_series(0, 999) i;
CREATE INDEX ON visitor (address);
CREATE INDEX ON visitor (network);
/* 16 */ SELECT * FROM visitor WHERE address <<= '10.0.1.5/28';
/* 16 */ SELECT * FROM visitor WHERE '10.0.1.0/28' >> network;
