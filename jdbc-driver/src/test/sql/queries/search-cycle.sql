-- SEARCH and CYCLE. Most cases are from with.sql of PostgreSQL's regression tests.
create table graph0( f int, t int, label text );
insert into graph0 values (1, 2, 'arc 1 -> 2'),
  (1, 3, 'arc 1 -> 3'),
  (2, 3, 'arc 2 -> 3'),
  (1, 4, 'arc 1 -> 4'),
  (4, 5, 'arc 4 -> 5');
--> COUNT 5
with recursive search_graph(f, t, label) as ( select * from graph0 g union all select g.* from graph0 g, search_graph
  sg where g.f = sg.t ) search depth first by f, t set seq select * from search_graph ORDER BY seq;
--> 1|2|arc 1 -> 2|{"(1,2)"}
--> 2|3|arc 2 -> 3|{"(1,2)","(2,3)"}
--> 1|3|arc 1 -> 3|{"(1,3)"}
--> 1|4|arc 1 -> 4|{"(1,4)"}
--> 4|5|arc 4 -> 5|{"(1,4)","(4,5)"}
--> 2|3|arc 2 -> 3|{"(2,3)"}
--> 4|5|arc 4 -> 5|{"(4,5)"}
with recursive search_graph(f, t, label) as ( select * from graph0 g union distinct select g.* from graph0 g,
  search_graph sg where g.f = sg.t ) search depth first by f, t set seq select * from search_graph ORDER BY seq;
--> 1|2|arc 1 -> 2|{"(1,2)"}
--> 2|3|arc 2 -> 3|{"(1,2)","(2,3)"}
--> 1|3|arc 1 -> 3|{"(1,3)"}
--> 1|4|arc 1 -> 4|{"(1,4)"}
--> 4|5|arc 4 -> 5|{"(1,4)","(4,5)"}
--> 2|3|arc 2 -> 3|{"(2,3)"}
--> 4|5|arc 4 -> 5|{"(4,5)"}
with recursive search_graph(f, t, label) as ( select * from graph0 g union all select g.* from graph0 g, search_graph
  sg where g.f = sg.t ) search breadth first by f, t set seq select * from search_graph ORDER BY seq;
--> 1|2|arc 1 -> 2|(0,1,2)
--> 1|3|arc 1 -> 3|(0,1,3)
--> 1|4|arc 1 -> 4|(0,1,4)
--> 2|3|arc 2 -> 3|(0,2,3)
--> 4|5|arc 4 -> 5|(0,4,5)
--> 2|3|arc 2 -> 3|(1,2,3)
--> 4|5|arc 4 -> 5|(1,4,5)
with recursive search_graph(f, t, label) as ( select * from graph0 g union distinct select g.* from graph0 g,
  search_graph sg where g.f = sg.t ) search breadth first by f, t set seq select * from search_graph ORDER BY seq;
--> 1|2|arc 1 -> 2|(0,1,2)
--> 1|3|arc 1 -> 3|(0,1,3)
--> 1|4|arc 1 -> 4|(0,1,4)
--> 2|3|arc 2 -> 3|(0,2,3)
--> 4|5|arc 4 -> 5|(0,4,5)
--> 2|3|arc 2 -> 3|(1,2,3)
--> 4|5|arc 4 -> 5|(1,4,5)
with recursive test as ( select 1 as x union all select x + 1 from test ) search depth first by x set y select * from
  test limit 5;
--> 1|{(1)}
--> 2|{(1),(2)}
--> 3|{(1),(2),(3)}
--> 4|{(1),(2),(3),(4)}
--> 5|{(1),(2),(3),(4),(5)}
with recursive test as ( select 1 as x union all select x + 1 from test ) search breadth first by x set y select *
  from test limit 5;
--> 1|(0,1)
--> 2|(1,2)
--> 3|(2,3)
--> 4|(3,4)
--> 5|(4,5)
with recursive search_graph(f, t, label) as ( select * from graph0 g union all select g.* from graph0 g, search_graph
  sg where g.f = sg.t ) search depth first by foo, tar set seq select * from search_graph;
--> ERROR 42601
with recursive search_graph(f, t, label) as ( select * from graph0 g union all select g.* from graph0 g, search_graph
  sg where g.f = sg.t ) search depth first by f, t set label select * from search_graph;
--> ERROR 42601
with recursive search_graph(f, t, label) as ( select * from graph0 g union all select g.* from graph0 g, search_graph
  sg where g.f = sg.t ) search depth first by f, t, f set seq select * from search_graph;
--> ERROR 42701
with recursive search_graph(f, t, label) as ( select * from graph0 g union all select * from graph0 g union all select
  g.* from graph0 g, search_graph sg where g.f = sg.t ) search depth first by f, t set seq select * from search_graph
  ORDER BY seq;
--> ERROR 0A000
with recursive search_graph(f, t, label) as ( select * from graph0 g union all (select * from graph0 g union all
  select g.* from graph0 g, search_graph sg where g.f = sg.t) ) search depth first by f, t set seq select * from
  search_graph ORDER BY seq;
--> ERROR 42601
with recursive x(col) as ( select 1 union (with x as (select * from x) select * from x) ) search depth first by col
  set seq select * from x;
--> ERROR 0A000
create view v_search as with recursive search_graph(f, t, label) as ( select * from graph0 g union all select g.* from
  graph0 g, search_graph sg where g.f = sg.t ) search depth first by f, t set seq select f, t, label from
  search_graph;
select pg_get_viewdef('v_search');
-->  WITH RECURSIVE search_graph(f, t, label) AS (\n         SELECT g.f,\n            g.t,\n            g.label\n           FROM graph0 g\n        UNION ALL\n         SELECT g.f,\n            g.t,\n            g.label\n           FROM graph0 g,\n            search_graph sg\n          WHERE (g.f = sg.t)\n        ) SEARCH DEPTH FIRST BY f, t SET seq\n SELECT f,\n    t,\n    label\n   FROM search_graph;
select * from v_search;
--> 1|2|arc 1 -> 2
--> 1|3|arc 1 -> 3
--> 1|4|arc 1 -> 4
--> 2|3|arc 2 -> 3
--> 2|3|arc 2 -> 3
--> 4|5|arc 4 -> 5
--> 4|5|arc 4 -> 5
create table graph( f int, t int, label text );
insert into graph values (1, 2, 'arc 1 -> 2'),
  (1, 3, 'arc 1 -> 3'),
  (2, 3, 'arc 2 -> 3'),
  (1, 4, 'arc 1 -> 4'),
  (4, 5, 'arc 4 -> 5'),
  (5, 1, 'arc 5 -> 1');
--> COUNT 6
with recursive search_graph(f, t, label) as ( select * from graph g union all select g.* from graph g, search_graph sg
  where g.f = sg.t ) cycle f, t set is_cycle using path select * from search_graph;
--> 1|2|arc 1 -> 2|false|{"(1,2)"}
--> 1|2|arc 1 -> 2|false|{"(1,4)","(4,5)","(5,1)","(1,2)"}
--> 1|2|arc 1 -> 2|false|{"(4,5)","(5,1)","(1,2)"}
--> 1|2|arc 1 -> 2|false|{"(5,1)","(1,2)"}
--> 1|3|arc 1 -> 3|false|{"(1,3)"}
--> 1|3|arc 1 -> 3|false|{"(1,4)","(4,5)","(5,1)","(1,3)"}
--> 1|3|arc 1 -> 3|false|{"(4,5)","(5,1)","(1,3)"}
--> 1|3|arc 1 -> 3|false|{"(5,1)","(1,3)"}
--> 1|4|arc 1 -> 4|false|{"(1,4)"}
--> 1|4|arc 1 -> 4|false|{"(4,5)","(5,1)","(1,4)"}
--> 1|4|arc 1 -> 4|false|{"(5,1)","(1,4)"}
--> 1|4|arc 1 -> 4|true|{"(1,4)","(4,5)","(5,1)","(1,4)"}
--> 2|3|arc 2 -> 3|false|{"(1,2)","(2,3)"}
--> 2|3|arc 2 -> 3|false|{"(1,4)","(4,5)","(5,1)","(1,2)","(2,3)"}
--> 2|3|arc 2 -> 3|false|{"(2,3)"}
--> 2|3|arc 2 -> 3|false|{"(4,5)","(5,1)","(1,2)","(2,3)"}
--> 2|3|arc 2 -> 3|false|{"(5,1)","(1,2)","(2,3)"}
--> 4|5|arc 4 -> 5|false|{"(1,4)","(4,5)"}
--> 4|5|arc 4 -> 5|false|{"(4,5)"}
--> 4|5|arc 4 -> 5|false|{"(5,1)","(1,4)","(4,5)"}
--> 4|5|arc 4 -> 5|true|{"(4,5)","(5,1)","(1,4)","(4,5)"}
--> 5|1|arc 5 -> 1|false|{"(1,4)","(4,5)","(5,1)"}
--> 5|1|arc 5 -> 1|false|{"(4,5)","(5,1)"}
--> 5|1|arc 5 -> 1|false|{"(5,1)"}
--> 5|1|arc 5 -> 1|true|{"(5,1)","(1,4)","(4,5)","(5,1)"}
with recursive search_graph(f, t, label) as ( select * from graph g union distinct select g.* from graph g,
  search_graph sg where g.f = sg.t ) cycle f, t set is_cycle to 'Y' default 'N' using path select * from search_graph;
--> 1|2|arc 1 -> 2|N|{"(1,2)"}
--> 1|2|arc 1 -> 2|N|{"(1,4)","(4,5)","(5,1)","(1,2)"}
--> 1|2|arc 1 -> 2|N|{"(4,5)","(5,1)","(1,2)"}
--> 1|2|arc 1 -> 2|N|{"(5,1)","(1,2)"}
--> 1|3|arc 1 -> 3|N|{"(1,3)"}
--> 1|3|arc 1 -> 3|N|{"(1,4)","(4,5)","(5,1)","(1,3)"}
--> 1|3|arc 1 -> 3|N|{"(4,5)","(5,1)","(1,3)"}
--> 1|3|arc 1 -> 3|N|{"(5,1)","(1,3)"}
--> 1|4|arc 1 -> 4|N|{"(1,4)"}
--> 1|4|arc 1 -> 4|N|{"(4,5)","(5,1)","(1,4)"}
--> 1|4|arc 1 -> 4|N|{"(5,1)","(1,4)"}
--> 1|4|arc 1 -> 4|Y|{"(1,4)","(4,5)","(5,1)","(1,4)"}
--> 2|3|arc 2 -> 3|N|{"(1,2)","(2,3)"}
--> 2|3|arc 2 -> 3|N|{"(1,4)","(4,5)","(5,1)","(1,2)","(2,3)"}
--> 2|3|arc 2 -> 3|N|{"(2,3)"}
--> 2|3|arc 2 -> 3|N|{"(4,5)","(5,1)","(1,2)","(2,3)"}
--> 2|3|arc 2 -> 3|N|{"(5,1)","(1,2)","(2,3)"}
--> 4|5|arc 4 -> 5|N|{"(1,4)","(4,5)"}
--> 4|5|arc 4 -> 5|N|{"(4,5)"}
--> 4|5|arc 4 -> 5|N|{"(5,1)","(1,4)","(4,5)"}
--> 4|5|arc 4 -> 5|Y|{"(4,5)","(5,1)","(1,4)","(4,5)"}
--> 5|1|arc 5 -> 1|N|{"(1,4)","(4,5)","(5,1)"}
--> 5|1|arc 5 -> 1|N|{"(4,5)","(5,1)"}
--> 5|1|arc 5 -> 1|N|{"(5,1)"}
--> 5|1|arc 5 -> 1|Y|{"(5,1)","(1,4)","(4,5)","(5,1)"}
with recursive test as ( select 0 as x union all select (x + 1) % 10 from test ) cycle x set is_cycle using path
  select * from test;
--> 0|false|{(0)}
--> 0|true|{(0),(1),(2),(3),(4),(5),(6),(7),(8),(9),(0)}
--> 1|false|{(0),(1)}
--> 2|false|{(0),(1),(2)}
--> 3|false|{(0),(1),(2),(3)}
--> 4|false|{(0),(1),(2),(3),(4)}
--> 5|false|{(0),(1),(2),(3),(4),(5)}
--> 6|false|{(0),(1),(2),(3),(4),(5),(6)}
--> 7|false|{(0),(1),(2),(3),(4),(5),(6),(7)}
--> 8|false|{(0),(1),(2),(3),(4),(5),(6),(7),(8)}
--> 9|false|{(0),(1),(2),(3),(4),(5),(6),(7),(8),(9)}
with recursive test as ( select 0 as x union all select (x + 1) % 10 from test where not is_cycle ) cycle x set
  is_cycle using path select * from test;
--> 0|false|{(0)}
--> 0|true|{(0),(1),(2),(3),(4),(5),(6),(7),(8),(9),(0)}
--> 1|false|{(0),(1)}
--> 2|false|{(0),(1),(2)}
--> 3|false|{(0),(1),(2),(3)}
--> 4|false|{(0),(1),(2),(3),(4)}
--> 5|false|{(0),(1),(2),(3),(4),(5)}
--> 6|false|{(0),(1),(2),(3),(4),(5),(6)}
--> 7|false|{(0),(1),(2),(3),(4),(5),(6),(7)}
--> 8|false|{(0),(1),(2),(3),(4),(5),(6),(7),(8)}
--> 9|false|{(0),(1),(2),(3),(4),(5),(6),(7),(8),(9)}
with recursive graph(f, t, label) as ( values (1, 2, 'arc 1 -> 2'), (1, 3, 'arc 1 -> 3'), (2, 3, 'arc 2 -> 3'), (1, 4,
  'arc 1 -> 4'), (4, 5, 'arc 4 -> 5'), (5, 1, 'arc 5 -> 1') ), search_graph(f, t, label) as ( select * from graph g
  union all select g.* from graph g, search_graph sg where g.f = sg.t ) cycle f, t set is_cycle to true default false
  using path select f, t, label from search_graph;
--> 1|2|arc 1 -> 2
--> 1|2|arc 1 -> 2
--> 1|2|arc 1 -> 2
--> 1|2|arc 1 -> 2
--> 1|3|arc 1 -> 3
--> 1|3|arc 1 -> 3
--> 1|3|arc 1 -> 3
--> 1|3|arc 1 -> 3
--> 1|4|arc 1 -> 4
--> 1|4|arc 1 -> 4
--> 1|4|arc 1 -> 4
--> 1|4|arc 1 -> 4
--> 2|3|arc 2 -> 3
--> 2|3|arc 2 -> 3
--> 2|3|arc 2 -> 3
--> 2|3|arc 2 -> 3
--> 2|3|arc 2 -> 3
--> 4|5|arc 4 -> 5
--> 4|5|arc 4 -> 5
--> 4|5|arc 4 -> 5
--> 4|5|arc 4 -> 5
--> 5|1|arc 5 -> 1
--> 5|1|arc 5 -> 1
--> 5|1|arc 5 -> 1
--> 5|1|arc 5 -> 1
with recursive a as ( select 1 as b union all select * from a ) cycle b set c using p select * from a;
--> 1|false|{(1)}
--> 1|true|{(1),(1)}
with recursive search_graph(f, t, label) as ( select * from graph g union all select g.* from graph g, search_graph sg
  where g.f = sg.t ) search depth first by f, t set seq cycle f, t set is_cycle using path select * from search_graph;
--> 1|2|arc 1 -> 2|{"(1,2)"}|false|{"(1,2)"}
--> 1|2|arc 1 -> 2|{"(1,4)","(4,5)","(5,1)","(1,2)"}|false|{"(1,4)","(4,5)","(5,1)","(1,2)"}
--> 1|2|arc 1 -> 2|{"(4,5)","(5,1)","(1,2)"}|false|{"(4,5)","(5,1)","(1,2)"}
--> 1|2|arc 1 -> 2|{"(5,1)","(1,2)"}|false|{"(5,1)","(1,2)"}
--> 1|3|arc 1 -> 3|{"(1,3)"}|false|{"(1,3)"}
--> 1|3|arc 1 -> 3|{"(1,4)","(4,5)","(5,1)","(1,3)"}|false|{"(1,4)","(4,5)","(5,1)","(1,3)"}
--> 1|3|arc 1 -> 3|{"(4,5)","(5,1)","(1,3)"}|false|{"(4,5)","(5,1)","(1,3)"}
--> 1|3|arc 1 -> 3|{"(5,1)","(1,3)"}|false|{"(5,1)","(1,3)"}
--> 1|4|arc 1 -> 4|{"(1,4)","(4,5)","(5,1)","(1,4)"}|true|{"(1,4)","(4,5)","(5,1)","(1,4)"}
--> 1|4|arc 1 -> 4|{"(1,4)"}|false|{"(1,4)"}
--> 1|4|arc 1 -> 4|{"(4,5)","(5,1)","(1,4)"}|false|{"(4,5)","(5,1)","(1,4)"}
--> 1|4|arc 1 -> 4|{"(5,1)","(1,4)"}|false|{"(5,1)","(1,4)"}
--> 2|3|arc 2 -> 3|{"(1,2)","(2,3)"}|false|{"(1,2)","(2,3)"}
--> 2|3|arc 2 -> 3|{"(1,4)","(4,5)","(5,1)","(1,2)","(2,3)"}|false|{"(1,4)","(4,5)","(5,1)","(1,2)","(2,3)"}
--> 2|3|arc 2 -> 3|{"(2,3)"}|false|{"(2,3)"}
--> 2|3|arc 2 -> 3|{"(4,5)","(5,1)","(1,2)","(2,3)"}|false|{"(4,5)","(5,1)","(1,2)","(2,3)"}
--> 2|3|arc 2 -> 3|{"(5,1)","(1,2)","(2,3)"}|false|{"(5,1)","(1,2)","(2,3)"}
--> 4|5|arc 4 -> 5|{"(1,4)","(4,5)"}|false|{"(1,4)","(4,5)"}
--> 4|5|arc 4 -> 5|{"(4,5)","(5,1)","(1,4)","(4,5)"}|true|{"(4,5)","(5,1)","(1,4)","(4,5)"}
--> 4|5|arc 4 -> 5|{"(4,5)"}|false|{"(4,5)"}
--> 4|5|arc 4 -> 5|{"(5,1)","(1,4)","(4,5)"}|false|{"(5,1)","(1,4)","(4,5)"}
--> 5|1|arc 5 -> 1|{"(1,4)","(4,5)","(5,1)"}|false|{"(1,4)","(4,5)","(5,1)"}
--> 5|1|arc 5 -> 1|{"(4,5)","(5,1)"}|false|{"(4,5)","(5,1)"}
--> 5|1|arc 5 -> 1|{"(5,1)","(1,4)","(4,5)","(5,1)"}|true|{"(5,1)","(1,4)","(4,5)","(5,1)"}
--> 5|1|arc 5 -> 1|{"(5,1)"}|false|{"(5,1)"}
with recursive search_graph(f, t, label) as ( select * from graph g union all select g.* from graph g, search_graph sg
  where g.f = sg.t ) search breadth first by f, t set seq cycle f, t set is_cycle using path select * from
  search_graph;
--> 1|2|arc 1 -> 2|(0,1,2)|false|{"(1,2)"}
--> 1|2|arc 1 -> 2|(1,1,2)|false|{"(5,1)","(1,2)"}
--> 1|2|arc 1 -> 2|(2,1,2)|false|{"(4,5)","(5,1)","(1,2)"}
--> 1|2|arc 1 -> 2|(3,1,2)|false|{"(1,4)","(4,5)","(5,1)","(1,2)"}
--> 1|3|arc 1 -> 3|(0,1,3)|false|{"(1,3)"}
--> 1|3|arc 1 -> 3|(1,1,3)|false|{"(5,1)","(1,3)"}
--> 1|3|arc 1 -> 3|(2,1,3)|false|{"(4,5)","(5,1)","(1,3)"}
--> 1|3|arc 1 -> 3|(3,1,3)|false|{"(1,4)","(4,5)","(5,1)","(1,3)"}
--> 1|4|arc 1 -> 4|(0,1,4)|false|{"(1,4)"}
--> 1|4|arc 1 -> 4|(1,1,4)|false|{"(5,1)","(1,4)"}
--> 1|4|arc 1 -> 4|(2,1,4)|false|{"(4,5)","(5,1)","(1,4)"}
--> 1|4|arc 1 -> 4|(3,1,4)|true|{"(1,4)","(4,5)","(5,1)","(1,4)"}
--> 2|3|arc 2 -> 3|(0,2,3)|false|{"(2,3)"}
--> 2|3|arc 2 -> 3|(1,2,3)|false|{"(1,2)","(2,3)"}
--> 2|3|arc 2 -> 3|(2,2,3)|false|{"(5,1)","(1,2)","(2,3)"}
--> 2|3|arc 2 -> 3|(3,2,3)|false|{"(4,5)","(5,1)","(1,2)","(2,3)"}
--> 2|3|arc 2 -> 3|(4,2,3)|false|{"(1,4)","(4,5)","(5,1)","(1,2)","(2,3)"}
--> 4|5|arc 4 -> 5|(0,4,5)|false|{"(4,5)"}
--> 4|5|arc 4 -> 5|(1,4,5)|false|{"(1,4)","(4,5)"}
--> 4|5|arc 4 -> 5|(2,4,5)|false|{"(5,1)","(1,4)","(4,5)"}
--> 4|5|arc 4 -> 5|(3,4,5)|true|{"(4,5)","(5,1)","(1,4)","(4,5)"}
--> 5|1|arc 5 -> 1|(0,5,1)|false|{"(5,1)"}
--> 5|1|arc 5 -> 1|(1,5,1)|false|{"(4,5)","(5,1)"}
--> 5|1|arc 5 -> 1|(2,5,1)|false|{"(1,4)","(4,5)","(5,1)"}
--> 5|1|arc 5 -> 1|(3,5,1)|true|{"(5,1)","(1,4)","(4,5)","(5,1)"}
with recursive search_graph(f, t, label) as ( select * from graph g union all select g.* from graph g, search_graph sg
  where g.f = sg.t ) cycle foo, tar set is_cycle using path select * from search_graph;
--> ERROR 42601
with recursive search_graph(f, t, label) as ( select * from graph g union all select g.* from graph g, search_graph sg
  where g.f = sg.t ) cycle f, t set is_cycle to true default 55 using path select * from search_graph;
--> ERROR 42804
with recursive search_graph(f, t, label) as ( select * from graph g union all select g.* from graph g, search_graph sg
  where g.f = sg.t ) cycle f, t set is_cycle to point '(1,1)' default point '(0,0)' using path select * from
  search_graph;
--> ERROR 42883
with recursive search_graph(f, t, label) as ( select * from graph g union all select g.* from graph g, search_graph sg
  where g.f = sg.t ) cycle f, t set label to true default false using path select * from search_graph;
--> ERROR 42601
with recursive search_graph(f, t, label) as ( select * from graph g union all select g.* from graph g, search_graph sg
  where g.f = sg.t ) cycle f, t set is_cycle to true default false using label select * from search_graph;
--> ERROR 42601
with recursive search_graph(f, t, label) as ( select * from graph g union all select g.* from graph g, search_graph sg
  where g.f = sg.t ) cycle f, t set foo to true default false using foo select * from search_graph;
--> ERROR 42601
with recursive search_graph(f, t, label) as ( select * from graph g union all select g.* from graph g, search_graph sg
  where g.f = sg.t ) cycle f, t, f set is_cycle to true default false using path select * from search_graph;
--> ERROR 42701
with recursive search_graph(f, t, label) as ( select * from graph g union all select g.* from graph g, search_graph sg
  where g.f = sg.t ) search depth first by f, t set foo cycle f, t set foo to true default false using path select *
  from search_graph;
--> ERROR 42601
with recursive search_graph(f, t, label) as ( select * from graph g union all select g.* from graph g, search_graph sg
  where g.f = sg.t ) search depth first by f, t set foo cycle f, t set is_cycle to true default false using foo select
  * from search_graph;
--> ERROR 42601
create view v_cycle1 as with recursive search_graph(f, t, label) as ( select * from graph g union all select g.* from
  graph g, search_graph sg where g.f = sg.t ) cycle f, t set is_cycle using path select f, t, label from search_graph;
create view v_cycle2 as with recursive search_graph(f, t, label) as ( select * from graph g union all select g.* from
  graph g, search_graph sg where g.f = sg.t ) cycle f, t set is_cycle to 'Y' default 'N' using path select f, t, label
  from search_graph;
select pg_get_viewdef('v_cycle1');
-->  WITH RECURSIVE search_graph(f, t, label) AS (\n         SELECT g.f,\n            g.t,\n            g.label\n           FROM graph g\n        UNION ALL\n         SELECT g.f,\n            g.t,\n            g.label\n           FROM graph g,\n            search_graph sg\n          WHERE (g.f = sg.t)\n        ) CYCLE f, t SET is_cycle USING path\n SELECT f,\n    t,\n    label\n   FROM search_graph;
select pg_get_viewdef('v_cycle2');
-->  WITH RECURSIVE search_graph(f, t, label) AS (\n         SELECT g.f,\n            g.t,\n            g.label\n           FROM graph g\n        UNION ALL\n         SELECT g.f,\n            g.t,\n            g.label\n           FROM graph g,\n            search_graph sg\n          WHERE (g.f = sg.t)\n        ) CYCLE f, t SET is_cycle TO 'Y'::text DEFAULT 'N'::text USING path\n SELECT f,\n    t,\n    label\n   FROM search_graph;
select * from v_cycle1;
--> 1|2|arc 1 -> 2
--> 1|2|arc 1 -> 2
--> 1|2|arc 1 -> 2
--> 1|2|arc 1 -> 2
--> 1|3|arc 1 -> 3
--> 1|3|arc 1 -> 3
--> 1|3|arc 1 -> 3
--> 1|3|arc 1 -> 3
--> 1|4|arc 1 -> 4
--> 1|4|arc 1 -> 4
--> 1|4|arc 1 -> 4
--> 1|4|arc 1 -> 4
--> 2|3|arc 2 -> 3
--> 2|3|arc 2 -> 3
--> 2|3|arc 2 -> 3
--> 2|3|arc 2 -> 3
--> 2|3|arc 2 -> 3
--> 4|5|arc 4 -> 5
--> 4|5|arc 4 -> 5
--> 4|5|arc 4 -> 5
--> 4|5|arc 4 -> 5
--> 5|1|arc 5 -> 1
--> 5|1|arc 5 -> 1
--> 5|1|arc 5 -> 1
--> 5|1|arc 5 -> 1
select * from v_cycle2;
--> 1|2|arc 1 -> 2
--> 1|2|arc 1 -> 2
--> 1|2|arc 1 -> 2
--> 1|2|arc 1 -> 2
--> 1|3|arc 1 -> 3
--> 1|3|arc 1 -> 3
--> 1|3|arc 1 -> 3
--> 1|3|arc 1 -> 3
--> 1|4|arc 1 -> 4
--> 1|4|arc 1 -> 4
--> 1|4|arc 1 -> 4
--> 1|4|arc 1 -> 4
--> 2|3|arc 2 -> 3
--> 2|3|arc 2 -> 3
--> 2|3|arc 2 -> 3
--> 2|3|arc 2 -> 3
--> 2|3|arc 2 -> 3
--> 4|5|arc 4 -> 5
--> 4|5|arc 4 -> 5
--> 4|5|arc 4 -> 5
--> 4|5|arc 4 -> 5
--> 5|1|arc 5 -> 1
--> 5|1|arc 5 -> 1
--> 5|1|arc 5 -> 1
--> 5|1|arc 5 -> 1
with recursive s(f, t, label) as (select * from graph where f = 1 union all select g.* from s join graph g on g.f =
  s.t) cycle f set c using p select count(*), max(cardinality(p)), count(*) filter (where c) from s;
--> 9|4|3
with recursive s(f, t, label) as (select * from graph where f = 1 union all select g.* from s join graph g on g.f =
  s.t) cycle f set c using p select * from (select * from s) x where t = 1;
--> 5|1|arc 5 -> 1
with recursive s(f, t, label) as (select * from graph where f = 1 union all select g.* from s join graph g on g.f =
  s.t) search breadth first by label set o cycle f set c to 1 default 0 using p select to_json(o), to_json(p), c from
  s where t = 1;
--> {"*DEPTH*":2,"label":"arc 5 -> 1"}|[{"f":1},{"f":4},{"f":5}]|0
with recursive s(f, t, label) as (select * from graph where f = 1 union all select g.* from s join graph g on g.f =
  s.t) cycle f set c using p insert into graph0 select * from s where c;
--> COUNT 3
create table node (id varchar(5), next varchar(5), price numeric(5, 2));
insert into node values ('a', 'b', 1),
  ('b', 'a', null),
  ('c', null, 2);
--> COUNT 3
create view walk as with recursive w as (select * from node union all select n.* from node n, w where n.id = w.next)
  search depth first by id set o cycle id, price set c using p select id, c, p::text from w;
alter table node rename column id to code;
alter table graph rename column f to source;
-- @reopen
select * from walk;
--> a|false|{"(a,1.00)"}
--> a|false|{"(b,)","(a,1.00)"}
--> a|true|{"(a,1.00)","(b,)","(a,1.00)"}
--> b|false|{"(a,1.00)","(b,)"}
--> b|false|{"(b,)"}
--> b|true|{"(b,)","(a,1.00)","(b,)"}
--> c|false|{"(c,2.00)"}
select * from v_cycle2 where f is null;
select pg_get_viewdef('walk');
-->  WITH RECURSIVE w AS (\n         SELECT node.code AS id,\n            node.next,\n            node.price\n           FROM node\n        UNION ALL\n         SELECT n.code AS id,\n            n.next,\n            n.price\n           FROM node n,\n            w w_1\n          WHERE ((n.code)::text = (w_1.next)::text)\n        ) SEARCH DEPTH FIRST BY id SET o CYCLE id, price SET c USING p\n SELECT id,\n    c,\n    (p)::text AS p\n   FROM w;
with recursive a as (select 1 x) cycle x set c using p select * from a;
--> ERROR 42601
with recursive a as (select 1 x union select 2) search depth first by x set o select * from a;
--> ERROR 42601
with recursive a as (select 1 x union all select x from (select * from a) b) cycle x set c using p select * from a;
--> ERROR 0A000
select 1 search, 2 depth, 3 breadth, 4 statistics;
--> 1|2|3|4
