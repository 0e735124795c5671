SELECT 'abc' LIKE 'a%', 'abc' LIKE '_b_', 'abc' LIKE 'b', '' LIKE '%%', '😀' LIKE '_', 'abab' LIKE '%ab',
    'ab' LIKE '%_%_%_', 'abc' NOT LIKE '%c';
--> true|true|false|true|true|true|false|false
SELECT 'a%' LIKE 'a\%', 'a%' LIKE 'a#%' ESCAPE '#', 'a\' LIKE 'a\' ESCAPE '', 'ab' LIKE 'a\b',
    'a%' LIKE 'a%%' ESCAPE '%', 'a' LIKE 'a' ESCAPE NULL;
--> true|true|true|true|true|NULL
SELECT 'ABC' ILIKE 'a%c', 'ABC' NOT ILIKE 'a', 'a'::char(2) LIKE 'a', 'a'::varchar(2) LIKE 'a';
--> true|true|false|true
SELECT 'ab' LIKE 'a\';
--> ERROR 22025
SELECT 'a' LIKE 'a' ESCAPE 'xy';
--> ERROR 22025
SELECT 1 LIKE '1';
--> ERROR 42883
SELECT 'abc' SIMILAR TO 'a', 'abc' SIMILAR TO '%(b|d)%', 'a.c' SIMILAR TO 'a.c', 'abc' SIMILAR TO 'a.c',
    'a_' SIMILAR TO '[[:alpha:]_]{2}', 'a1' NOT SIMILAR TO 'a\d', 'a:x' SIMILAR TO '[a][:]%';
--> false|true|true|false|true|false|true
SELECT substring('foobar' SIMILAR '%#"o_b#"%' ESCAPE '#'), substring('foobar' FROM '#"o_b#"%' FOR '#'),
    substring('aabb' SIMILAR 'a*#"%#"b*' ESCAPE '#');
--> oob|NULL|aabb
SELECT substring('order-417-x' FROM '[0-9]+'), substring('foobar' FROM 'o(.)b'), substring('a' FROM '(x)?a'),
    substring('a' FROM 'b');
--> 417|o|NULL|NULL
SELECT 'abc' ~ 'b', 'abc' ~* 'B', 'abc' !~ '^b', 'abc' !~* 'C$', E'a\nb' ~ 'a.b', E'a\nb' ~ '(?n)^b', E'a\n' ~ 'a$',
    regexp_like('A', 'a', 'i');
--> true|true|true|false|true|true|false|true
SELECT regexp_match('abcd', 'a|ab|abc');
--> {abc}
SELECT regexp_match('XY1234Z', 'Y*([0-9]{1,3})');
--> {123}
SELECT regexp_match('XY1234Z', 'Y*?([0-9]{1,3})');
--> {1}
SELECT regexp_match('abc01234xyz', '(.*?)(\d+)(.*)');
--> {abc,0,""}
SELECT regexp_match('abc01234xyz', '^(.*?)(\d+)(.*)$');
--> {abc,01234,xyz}
SELECT regexp_match('abc01234xyz', '(?:(.*?)(\d+)(.*)){1,1}');
--> {abc,01234,xyz}
SELECT regexp_match('<a><b>', '<(.+?)>');
--> {a}
SELECT regexp_match('a]-b', '[]-]+');
--> {]-}
SELECT regexp_match('a b', '[^\s]+\W(\w)');
--> {b}
SELECT regexp_match('a-_b', '[\W_]+');
--> {-_}
SELECT regexp_match('scat cat', '.\mcat\M');
--> {" cat"}
SELECT regexp_match('a cat', '\yc..\y');
--> {cat}
SELECT regexp_match('ab', '(?x) a b # c');
--> {ab}
SELECT regexp_match('a.b', '***=.');
--> {.}
SELECT regexp_match('a{b', 'a{b');
--> {"a{b"}
SELECT regexp_match('A', '\x41');
--> {A}
SELECT regexp_match('b', '(a)|(b)');
--> {NULL,b}
SELECT regexp_match('a', '');
--> {""}
SELECT regexp_match('aB', '(?i)[[:upper:]]+');
--> {aB}
SELECT regexp_match('a.b@c.de', '^[\w.+-]+@[a-z0-9.-]+\.[a-z]{2,}$');
--> {a.b@c.de}
SELECT regexp_match('a', '(');
--> ERROR 2201B
SELECT regexp_match('a', ')');
--> ERROR 2201B
SELECT regexp_match('a', '[a');
--> ERROR 2201B
SELECT regexp_match('a', '*a');
--> ERROR 2201B
SELECT regexp_match('a', 'a**');
--> ERROR 2201B
SELECT regexp_match('a', 'a{2,1}');
--> ERROR 2201B
SELECT regexp_match('a', 'a{256}');
--> ERROR 2201B
SELECT regexp_match('a', '\q');
--> ERROR 2201B
SELECT regexp_match('a', '[b-a]');
--> ERROR 2201B
SELECT regexp_match('a', '[[:x:]]');
--> ERROR 2201B
SELECT regexp_replace('abab', 'b', 'X'), regexp_replace('abab', 'B', 'X', 'gi'),
    regexp_replace('ab', '(a)(b)', '\2\1\&\\\3$1\x'), regexp_replace('a😀', '', '-', 'g');
--> aXab|aXaX|baab\$1\x|-a-😀-
SELECT regexp_replace('baac', 'a*', 'X', 'g'), regexp_replace('aaaa', 'a', 'X', 2),
    regexp_replace('aaaa', 'a', 'X', 2, 2), regexp_replace('aaaa', '^a', 'X', 1, 0);
--> XbXXcX|aXaa|aaXa|Xaaa
SELECT regexp_replace(repeat('a', 50) || '!', '(.*a){14}$', '');
--> aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa!
SELECT regexp_replace('a', 'a', 'b', 'z');
--> ERROR 22023
SELECT regexp_match('a', 'a', 'g');
--> ERROR 22023
SELECT regexp_count('a', 'a', 0);
--> ERROR 22023
SELECT regexp_count('ababab', 'ab', 2), regexp_count('a', '', 9), regexp_instr('a1b22', '\d+', 1, 2),
    regexp_instr('a1b22', '(b)(\d)', 1, 1, 1, '', 2), regexp_instr('a', 'b');
--> 2|0|4|5|0
SELECT regexp_substr('a1b22', '\d+', 1, 2), regexp_substr('ab', '(a)(b)', 1, 1, '', 2),
    regexp_substr('ab', 'a', 1, 1, '', 2);
--> 22|b|NULL
SELECT regexp_split_to_array(',a,,b,', ','), regexp_split_to_array('ab c', '\s*'), regexp_split_to_array('', ',');
--> {"",a,"",b,""}|{a,b,c}|{""}
SELECT * FROM regexp_matches('a1b2', '(.)(\d)', 'g');
--> {a,1}
--> {b,2}
SELECT * FROM regexp_matches('a1b2', '\d');
--> {1}
SELECT * FROM regexp_split_to_table('a b', ' ');
--> a
--> b

-- Each part of a match is as long or as short as it prefers, regardless of the order of alternatives.
SELECT regexp_match('abcd', '(a|ab)(c|bcd)(d*)'), regexp_match('weeknights', '(wee|week)(knights|nights)');
--> {ab,c,d}|{week,nights}
SELECT regexp_match('abc', '(a|ab|abc)*'), regexp_match('aaa', '(a*)+'), regexp_match('aaa', '(a*)*');
--> {abc}|{""}|{aaa}
SELECT regexp_match('xabc', 'x*?(abc|ab|a)'), regexp_match('abc01234xyz', '(.*?)(\d+)(.*)');
--> {a}|{abc,0,""}
SELECT regexp_match('aaaa', '^(a+?)*$'), regexp_match('aaaaa', '^(a{1,2}){0,3}$'), regexp_match('ab', '((a)|b)*');
--> {a}|{a}|{b,NULL}
SELECT regexp_match('b', '(a*)*b'), regexp_match('b', '(a*?)*b'), regexp_match('ab', '(a){0}a*?(b?)');
--> {""}|{NULL}|{NULL,""}
SELECT regexp_match('aab1', 'a*[ab]*?(b?1)'), regexp_substr('a bc', '\s(b|bc)c??', 1, 1, '', 1);
--> {b1}|bc
SELECT regexp_replace('one, two', '\m', '<', 'g'), regexp_replace('one, two', '\M.?', '>', 'g');
--> <one, <two|one> two>
SELECT regexp_replace('café olé' COLLATE pg_c_utf8, '\y', '|', 'g'), 'éa' COLLATE pg_c_utf8 ~ '\ma';
--> |café| |olé||false
SELECT 'aaa' ~ '(?x)^a{ 1 , 3 }$';
--> true

-- A search by name does not reach the longer names, for which a final backslash is an error.
SELECT relname FROM pg_class WHERE relname LIKE 'pg\';
PREPARE named AS SELECT nspname FROM pg_namespace n, pg_class c WHERE relnamespace = n.oid AND relname LIKE $1;
EXECUTE named('pg\');
EXECUTE named('\');
