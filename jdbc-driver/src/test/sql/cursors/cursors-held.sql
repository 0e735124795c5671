-- A cursor WITH HOLD needs NO SCROLL only if it is still open at COMMIT after a fetch with side effects.
CREATE SEQUENCE s;
CREATE FUNCTION twice(i int) RETURNS int LANGUAGE plpgsql AS $$BEGIN RETURN (SELECT 2 * i); END$$;
BEGIN;
DECLARE harmless CURSOR WITH HOLD FOR SELECT twice(i), random() < 2 FROM generate_series(1, 3) i;
DECLARE unread CURSOR WITH HOLD FOR SELECT nextval('s') FROM generate_series(1, 2);
DECLARE closed CURSOR WITH HOLD FOR SELECT nextval('s') FROM generate_series(1, 2);
FETCH harmless;
--> 2|true
FETCH closed;
--> 1
FETCH harmless;
--> 4|true
CLOSE closed;
COMMIT;
FETCH ALL harmless;
--> 6|true
FETCH ALL unread;
--> 2
--> 3
