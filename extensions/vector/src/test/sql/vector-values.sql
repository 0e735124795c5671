CREATE EXTENSION vector;

-- Text forms
SELECT ' [ 1 , -2.50,+.5e1, 7. ] '::vector, '[-0,1e-50,1e-45,123456,1234567,0.0001,1e-5,0x1.8,0X1p3]'::vector;
--> [1,-2.5,5,7]|[-0,0,1e-45,123456,1.234567e+06,0.0001,1e-05,1.5,8]
SELECT '[0.1,65519,6e-8,2e-8,2049,2051,-1.0004883]'::halfvec, '{"[1,2]",NULL}'::vector(2)[];
--> [0.099975586,65504,5.9604645e-08,0,2048,2052,-1]|{"[1,2]",NULL}
SELECT '[]'::vector;
--> ERROR 22000
SELECT '1,2'::vector;
--> ERROR 22P02
SELECT '[1,]'::vector;
--> ERROR 22P02
SELECT '[1 2]'::vector;
--> ERROR 22P02
SELECT '[1f]'::vector;
--> ERROR 22P02
SELECT '[1] x'::vector;
--> ERROR 22P02
SELECT '[1'::halfvec;
--> ERROR 22P02
SELECT '[1,nan]'::vector;
--> ERROR 22000
SELECT '[-Infinity]'::halfvec;
--> ERROR 22000
SELECT '[1e39]'::vector;
--> ERROR 22003
SELECT '[65520]'::halfvec;
--> ERROR 22003
SELECT vector_dims(('[1' || repeat(',1', 15999) || ']')::vector);
--> 16000
SELECT ('[1' || repeat(',1', 16000) || ']')::vector;
--> ERROR 54000

-- Modifiers
SELECT '[1,2]'::vector(3);
--> ERROR 22000
SELECT t::halfvec(3) FROM (VALUES ('[1,2]'::text)) v (t);
--> ERROR 22000
SELECT v::vector(3) FROM (VALUES ('[1,2]'::vector(2))) t (v);
--> ERROR 22000
SELECT '{"[1]"}'::vector(2)[];
--> ERROR 22000
SELECT NULL::vector(0);
--> ERROR 22023
SELECT NULL::halfvec(16001);
--> ERROR 22023
SELECT NULL::vector(1, 2);
--> ERROR 22023
SELECT '[1]'::vector(1) UNION SELECT '[1,2]'::vector(2) UNION SELECT '[1]';
--> [1,2]
--> [1]
SELECT coalesce(NULL::vector(1), '[1,2]'), '[1]'::vector(1) IN ('[1,2]', '[1]'), '[1]'::vector(1) = '[1,2]';
--> [1,2]|true|false

-- Casts
SELECT ARRAY[1, 2]::vector, ARRAY[0.1, 2]::vector(2), '{1e-60}'::float8[]::vector, '{0.1}'::real[]::halfvec;
--> [1,2]|[0.1,2]|[0]|[0.099975586]
SELECT '[0.1,2]'::vector::real[], '[0.1]'::vector::halfvec, '[0.1]'::halfvec::vector(1), '[3]'::halfvec::real[];
--> {0.1,2}|[0.099975586]|[0.099975586]|{3}
SELECT '[1]'::vector::text, to_json('[1,2]'::vector), ARRAY['[0.1]'::vector]::halfvec[];
--> [1]|"[1,2]"|{[0.099975586]}
SELECT ARRAY[1, 2]::vector(3);
--> ERROR 22000
SELECT ARRAY[1, NULL]::vector;
--> ERROR 22004
SELECT ARRAY[[1], [2]]::vector;
--> ERROR 22000
SELECT '{}'::real[]::vector;
--> ERROR 22000
SELECT '{NaN}'::real[]::vector;
--> ERROR 22000
SELECT '{1e39}'::float8[]::vector;
--> ERROR 22000
SELECT ARRAY[1e39]::vector;
--> ERROR 22003
SELECT '[70000]'::vector::halfvec;
--> ERROR 22003
SELECT ARRAY[1::bigint]::vector;
--> ERROR 42846
SELECT '[1]'::vector::float8[];
--> ERROR 42846

-- Distances
CREATE TABLE p (a vector, b vector);
INSERT INTO p VALUES ('[1,2,3]', '[4,-6,3]'), ('[0,0]', '[1,1]'), ('[0.5]', '[-8]'), ('[1]', NULL);
--> COUNT 4
SELECT a <-> b, a <=> b, a <#> b, a <+> b, inner_product(a, b), vector_l2_squared_distance(a, b) FROM p;
--> 1.4142135623730951|NaN|-0.0|2.0|0.0|2.0
--> 8.54400374531753|0.9657807044585422|-1.0|11.0|1.0|73.0
--> 8.5|2.0|4.0|8.5|-4.0|72.25
--> NULL|NULL|NULL|NULL|NULL|NULL
SELECT l2_distance(a::halfvec, b), cosine_distance(a, b::halfvec), l1_distance(a::halfvec, b::halfvec) FROM p;
--> 1.4142135623730951|NaN|2.0
--> 8.54400374531753|0.9657807044585422|11.0
--> 8.5|2.0|8.5
--> NULL|NULL|NULL
SELECT '[3e38]'::vector <-> '[-3e38]', '[3e38]'::vector <=> '[3e38]';
--> Infinity|NaN
SELECT '[1]'::vector <-> '[1,2]';
--> ERROR 22000
SELECT '[1]'::vector <-> ARRAY[1];
--> ERROR 42883
SELECT l2_distance('[1]', '[2]');
--> ERROR 42725
SELECT B'1100' <~> B'1010', B'1100' <%> B'1010', jaccard_distance(B'00', B'00');
--> 2.0|0.6666666666666667|1.0
SELECT hamming_distance(B'1', B'10');
--> ERROR 22000

-- Arithmetic, comparisons and functions
SELECT a + b, a - b, a * b, a || b, a::halfvec * b, a < b, a = b::halfvec, vector_cmp(a, b) FROM p;
--> NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL
--> [-7.5]|[8.5]|[-4]|[0.5,-8]|[-4]|false|false|1
--> [1,1]|[-1,-1]|[0,0]|[0,0,1,1]|[0,0]|true|false|-1
--> [5,-4,6]|[-3,8,0]|[4,-12,9]|[1,2,3,4,-6,3]|[4,-12,9]|true|false|-1
SELECT '[2048]'::halfvec + '[1]', '[0]'::vector = '[-0]', '[1]'::vector < '[1,-1]', '[2]'::vector > '[1,5]';
--> [2048]|true|true|true
SELECT '[3e38]'::vector + '[3e38]';
--> ERROR 22003
SELECT '[1e-30]'::vector * '[1e-30]';
--> ERROR 22003
SELECT '[300]'::halfvec * '[300]';
--> ERROR 22003
SELECT '[0.0001]'::halfvec * '[0.0001]';
--> ERROR 22003
SELECT '[1]'::vector - '[1,2]';
--> ERROR 22000
SELECT vector_dims(a), vector_norm(a), l2_norm(a::halfvec), l2_normalize(a), l2_normalize(b::halfvec) FROM p;
--> 1|0.5|0.5|[1]|[-1]
--> 1|1.0|1.0|[1]|NULL
--> 2|0.0|0.0|[0,0]|[0.70703125,0.70703125]
--> 3|3.7416573867739413|3.7416573867739413|[0.26726124,0.5345225,0.80178374]|[0.51220703,-0.7680664,0.3840332]
SELECT binary_quantize(b)::text, binary_quantize(a)::bit(3), subvector(b, 0, 3), subvector(a, 1, 2147483647) FROM p;
--> 0|100|[-8]|[0.5]
--> 101|111|[4,-6]|[1,2,3]
--> 11|000|[1,1]|[0,0]
--> NULL|100|NULL|[1]
SELECT subvector('[1,2]'::vector, 3, 1);
--> ERROR 22000
SELECT subvector('[1,2]'::halfvec, -1, 2);
--> ERROR 22000
SELECT subvector('[1,2]'::vector, 2, -1);
--> ERROR 22000

-- Aggregates
CREATE TABLE g (id int, k int, v vector(2));
INSERT INTO g VALUES (1, 1, '[1,2]'), (2, 1, '[2,0.1]'), (3, 1, '[1,2]'), (4, 1, NULL), (5, 2, NULL), (6, 3, '[-0,1]');
--> COUNT 6
SELECT k, sum(v), avg(v), sum(v::halfvec), avg(v::halfvec), avg(DISTINCT v), sum(v) FILTER (WHERE id > 1) FROM g GROUP BY k;
--> 1|[4,4.1]|[1.3333334,1.3666667]|[4,4.1015625]|[1.3330078,1.3662109]|[1.5,1.05]|[3,2.1]
--> 2|NULL|NULL|NULL|NULL|NULL|NULL
--> 3|[-0,1]|[-0,1]|[-0,1]|[-0,1]|[-0,1]|[-0,1]
SELECT sum(v) OVER (ORDER BY id), avg(v) OVER (ORDER BY id ROWS 1 PRECEDING) FROM g ORDER BY id;
--> [1,2]|[1,2]
--> [3,2.1]|[1.5,1.05]
--> [4,4.1]|[1.5,1.05]
--> [4,4.1]|[1,2]
--> [4,4.1]|NULL
--> [4,5.1]|[-0,1]
SELECT k, sum(v), sum(id), avg(id::float8) FROM g GROUP BY ROLLUP (k);
--> 1|[4,4.1]|10|2.5
--> 2|NULL|5|5.0
--> 3|[-0,1]|6|6.0
--> NULL|[4,5.1]|21|3.5
SELECT v <+> '[1,2]', count(*) FROM g GROUP BY v <+> '[1,2]';
--> 0.0|2
--> 2.0|1
--> 2.9000000953674316|1
--> NULL|2
SELECT avg(v) FROM g WHERE false;
--> NULL
SELECT avg('[3e38]'::vector) FROM g;
--> [3e+38]
SELECT sum('[3e38]'::vector) FROM g;
--> ERROR 22003
SELECT avg(a) FROM p;
--> ERROR 22000
SELECT sum(a) FROM p;
--> ERROR 22000
