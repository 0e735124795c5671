-- A range of pages would miss rows, so it fails. The start of the table and the address of a row are valid bounds.
a: CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (0), (5000)
--> a: 2
a: SELECT id FROM t WHERE ctid >= '(0,0)' AND ctid < '(1000,0)'
--> a: error 0A000
a: DELETE FROM t USING generate_series(0, 1) p WHERE ctid BETWEEN format('(%s,1)', p)::tid AND format('(%s,65535)', p)::tid
--> a: error 0A000
a: SELECT id FROM (SELECT id, ctid AS address FROM t) s WHERE address < '(1000,0)'
--> a: error 0A000
a: SELECT id FROM t WHERE ctid > '(0,0)' AND '(0,1)' <= ctid ORDER BY ctid
--> a: [[0], [5000]]
a: SELECT id FROM t WHERE ctid > (SELECT min(ctid)::text FROM t)::tid
--> a: [[5000]]
