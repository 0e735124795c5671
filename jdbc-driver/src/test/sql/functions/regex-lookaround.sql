-- Lookahead and lookbehind. The first cases are from regex.sql of PostgreSQL's regression tests.
select regexp_matches('ab', 'a(?=b)b*');
--> {ab}
select regexp_matches('a', 'a(?=b)b*');
select regexp_matches('abc', 'a(?=b)b*(?=c)c*');
--> {abc}
select regexp_matches('ab', 'a(?=b)b*(?=c)c*');
select regexp_matches('ab', 'a(?!b)b*');
select regexp_matches('a', 'a(?!b)b*');
--> {a}
select regexp_matches('b', '(?=b)b');
--> {b}
select regexp_matches('a', '(?=b)b');
select regexp_matches('abb', '(?<=a)b*');
--> {bb}
select regexp_matches('a', 'a(?<=a)b*');
--> {a}
select regexp_matches('abc', 'a(?<=a)b*(?<=b)c*');
--> {abc}
select regexp_matches('ab', 'a(?<=a)b*(?<=b)c*');
--> {ab}
select regexp_matches('ab', 'a*(?<!a)b*');
--> {""}
select regexp_matches('ab', 'a*(?<!a)b+');
select regexp_matches('b', 'a*(?<!a)b+');
--> {b}
select regexp_matches('a', 'a(?<!a)b*');
select regexp_matches('b', '(?<=b)b');
select regexp_matches('foobar', '(?<=f)b+');
select regexp_matches('foobar', '(?<=foo)b+');
--> {b}
select regexp_matches('foobar', '(?<=oo)b+');
--> {b}
select 'xz' ~ 'x(?=[xy])';
--> false
select 'xy' ~ 'x(?=[xy])';
--> true
select 'xz' ~ 'x(?![xy])';
--> true
select 'xy' ~ 'x(?![xy])';
--> false
select 'x'  ~ 'x(?![xy])';
--> true
select 'xyy' ~ '(?<=[xy])yy+';
--> true
select 'zyy' ~ '(?<=[xy])yy+';
--> false
select 'xyy' ~ '(?<![xy])yy+';
--> false
select 'zyy' ~ '(?<![xy])yy+';
--> true
select 'aa bb cc' ~ '(^(?!aa))+';
--> false
select 'aa x' ~ '(^(?!aa)(?!bb)(?!cc))+';
--> false
select 'bb x' ~ '(^(?!aa)(?!bb)(?!cc))+';
--> false
select 'cc x' ~ '(^(?!aa)(?!bb)(?!cc))+';
--> false
select 'dd x' ~ '(^(?!aa)(?!bb)(?!cc))+';
--> true
select p, p ~ '^(?=.*[a-z])(?=.*\d)(?!.*\s).{6,}$' from unnest(array['secret1', 'secret', 'sec ret1', 's1']) p;
--> s1|false
--> sec ret1|false
--> secret1|true
--> secret|false
select regexp_replace('1234567', '(?<=\d)(?=(\d{3})+$)', ',', 'g');
--> 1,234,567
select regexp_split_to_array('oneTwoThree', '(?=[A-Z])');
--> {one,Two,Three}
select regexp_match('abcd', '(a)(?=(b)(?:c))(b)'), regexp_match('aaab', '(a+?)(?=b)'), regexp_match('aab', '(a*)(?<!aa)(.*)');
--> {a,b}|{aaa}|{a,ab}
select regexp_instr('abab', '(?<=a)b', 2), regexp_count('abab', '(?<!a)b', 2), substring('key=value' from '(?<==).*');
--> 2|0|value
select 'ab' ~ '(?=a(?!c))ab', 'ab' ~ 'a(?=b(?<=ab))', 'a' ~ '(?=)', 'a' ~ '(?!)', '' ~ '(?<!a)(?!a)', 'aB' ~* 'A(?=b)';
--> true|true|true|false|true|true
select regexp_replace('a😀b😀', '(?<=😀)|(?=😀b)', '-', 'g'), regexp_match('ababac', '(?:(?=ab)..){1,3}');
--> a-😀-b😀-|{abab}
select jsonb_path_query('["ab", "ac"]', '$[*] ? (@ like_regex "a(?!b)")');
--> "ac"
select 'a' ~ '(?=a)*';
--> ERROR 2201B
select 'a' ~ '(?=a';
--> ERROR 2201B
