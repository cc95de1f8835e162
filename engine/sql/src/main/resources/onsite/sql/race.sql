-- Drives the clients of a real server, for two transactions. A whole run is played in here, because a round trip from
-- Java takes longer than most statements.
CREATE PROCEDURE judge.connect(client text) LANGUAGE plpgsql AS $$
BEGIN
  FOR attempt IN 1..3000 LOOP
    BEGIN
      PERFORM judge.dblink_connect(client, format(
        'host=127.0.0.1 port=%s dbname=template1 user=candidate sslmode=disable application_name=%s', current_setting('port'), client));
      RETURN;
    EXCEPTION WHEN sqlclient_unable_to_establish_sqlconnection THEN PERFORM pg_sleep(0.02);
    END;
  END LOOP;
  RAISE 'the server doesn''t answer';
END $$;

-- Creates the tables, and connects the clients A, B and C.
CREATE PROCEDURE judge.open(tables text) LANGUAGE plpgsql AS $$
DECLARE
  client text;
BEGIN
  CALL judge.connect('inspector');
  PERFORM judge.dblink_exec('inspector', tables);
  FOREACH client IN ARRAY '{A, B, C}'::text[] LOOP
    CALL judge.connect(client);
    PERFORM judge.dblink_exec('inspector', format('PREPARE blockers_of_%s AS SELECT pg_blocking_pids(%s)', client, pid))
    FROM judge.dblink(client, 'SELECT pg_backend_pid()') AS t(pid text);
  END LOOP;
END $$;

CREATE FUNCTION judge.inspect(query text) RETURNS text LANGUAGE sql AS $$
  SELECT answer FROM judge.dblink('inspector', query) AS t(answer text)
$$;

-- Takes [a query for the state, statements that reset the tables], and runs them as a function on the server. Later
-- calls of that function need one round trip and no planning.
CREATE FUNCTION judge.load(request text) RETURNS text LANGUAGE sql AS $$
  SELECT judge.inspect(format(
    'CREATE OR REPLACE FUNCTION observe_and_reset() RETURNS text LANGUAGE plpgsql AS %L; SELECT observe_and_reset()',
    format(
      $body$DECLARE "the state" text := (SELECT coalesce(json_agg(t), '[]') FROM (%s) t); BEGIN %s RETURN "the state"; END$body$,
      request::json ->> 0, request::json ->> 1)))
$$;

-- What became of a client's statements. If one failed, `number` says which.
CREATE TYPE judge.outcome AS (waiting boolean, number int, code text, message text);

-- Sends statements, or none to go on with the client's last ones. Returns once those have ended or wait for a lock.
-- Finding out takes a round trip, so it only asks if somebody else may hold one. If not, `statement_timeout` ends a wait.
CREATE FUNCTION judge.step(client text, statements text[] = '{}', may_wait boolean = true)
RETURNS judge.outcome LANGUAGE plpgsql AS $$
DECLARE
  slow_at CONSTANT timestamptz := clock_timestamp() + interval '5 ms';
  outcome judge.outcome;
  ignored text;
BEGIN
  IF statements <> '{}' THEN
    ignored := judge.dblink_send_query(client, array_to_string(statements, E'\n;'));
    ignored := set_config('results.' || client, cardinality(statements)::text, false);
  END IF;
  FOR result IN 1..current_setting('results.' || client)::int + 1 LOOP -- the last call only reads the end of the results
    WHILE may_wait AND judge.dblink_is_busy(client) = 1 LOOP
      outcome.waiting := judge.inspect('EXECUTE blockers_of_' || client) <> '{}';
      IF outcome.waiting THEN RETURN outcome; END IF;
      IF clock_timestamp() > slow_at THEN PERFORM pg_sleep(0.002); END IF; -- asking counts toward the time limit
    END LOOP;
    BEGIN
      PERFORM FROM judge.dblink_get_result(client) AS t(ignored text);
    EXCEPTION WHEN OTHERS OR query_canceled THEN
      IF SQLERRM NOT LIKE 'remote query result rowtype%' THEN
        outcome := (false, result, SQLSTATE, left(SQLERRM, 500));
      END IF;
    END;
  END LOOP;
  outcome.waiting := false;
  RETURN outcome;
END $$;

-- The statements as written, whether each only opens a transaction, and both clients' copies with their parameters.
CREATE TYPE judge.script AS (written text[], opens boolean[], a text[], b text[]);

-- A run so far. The first three have an element for each client: A is 1, and B is 2. `code` is the SQLSTATE of an
-- error that ended the run.
CREATE TYPE judge.race AS (
  remaining int[], waiting boolean[], retries boolean[], held boolean, waited boolean, log text[], code text, error text);

CREATE FUNCTION judge.letter(client int) RETURNS text IMMUTABLE RETURN chr(64 + client);

CREATE FUNCTION judge.is_ready(race judge.race, client int) RETURNS boolean IMMUTABLE
RETURN race.remaining[client] > 0 AND NOT race.waiting[client];

-- Records an outcome. Like an application, a client starts over after a serialization failure, and after no other error.
CREATE FUNCTION judge.settle(INOUT race judge.race, client int, outcome judge.outcome) LANGUAGE plpgsql AS $$
DECLARE
  error CONSTANT text := judge.letter(client) || ' fails: ' || outcome.message;
BEGIN
  IF outcome.code IS NOT NULL THEN
    race.log := race.log || (error || '.');
    IF outcome.code = '40001' THEN
      PERFORM judge.step(judge.letter(client), '{ROLLBACK}', false);
      race.retries[client] := true;
      race.remaining[client] := 0;
    ELSE
      race.code := outcome.code;
      race.error := error;
    END IF;
  ELSIF outcome.waiting <> race.waiting[client] THEN
    race.log := race.log || (judge.letter(client) || CASE WHEN outcome.waiting THEN ' waits for a lock.' ELSE ' goes on.' END);
  END IF;
  race.waiting[client] := outcome.waiting;
  race.waited := race.waited OR outcome.waiting;
END $$;

-- Whether neither this client nor a third one will run anything before the other has ended.
CREATE FUNCTION judge.is_gone(race judge.race, client int) RETURNS boolean IMMUTABLE
RETURN race.remaining[client] = 0 AND NOT race.waiting[client] AND NOT race.held;

-- Plays a client's turn if it's ready, then checks whether the other still waits. Once the other has ended, nothing
-- can come between this one's statements, so they travel together.
CREATE FUNCTION judge.advance(INOUT race judge.race, script judge.script, client int) LANGUAGE plpgsql AS $$
DECLARE
  other CONSTANT int := 3 - client;
  alone CONSTANT boolean := judge.is_gone(race, other);
  total CONSTANT int := cardinality(script.written);
  head CONSTANT int := total - race.remaining[client] + 1;
  tail int := head;
  outcome judge.outcome;
BEGIN
  IF judge.is_ready(race, client) THEN
    WHILE tail < total AND (script.opens[tail] OR alone AND NOT script.opens[tail + 1]) LOOP
      tail := tail + 1;
    END LOOP;
    race.remaining[client] := total - tail;
    outcome := judge.step(
      judge.letter(client), (CASE client WHEN 1 THEN script.a ELSE script.b END)[head:tail],
      may_wait => race.held OR NOT alone AND race.remaining[other] < total);
    FOR ran IN head..coalesce(head + outcome.number - 1, tail) LOOP
      race.log := race.log || (judge.letter(client) || ': ' || script.written[ran]);
    END LOOP;
    race := judge.settle(race, client, outcome);
  END IF;
  IF race.waiting[other] AND race.code = '' THEN
    outcome := judge.step(judge.letter(other), may_wait => NOT judge.is_gone(race, client));
    IF race.waiting[client] AND NOT outcome.waiting AND outcome.code IS NULL THEN
      race := judge.settle(race, client, judge.step(judge.letter(client))); -- a deadlock's victim fails before the other goes on
    END IF;
    race := judge.settle(race, other, outcome);
  END IF;
END $$;

-- Lets the clients take turns until both have ended.
CREATE FUNCTION judge.finish(INOUT race judge.race, script judge.script) LANGUAGE plpgsql AS $$
DECLARE
  client int := 1;
BEGIN
  WHILE race.code = '' LOOP
    IF race.remaining = '{0, 0}' AND race.waiting = '{false, false}' THEN
      client := array_position(race.retries, true);
      EXIT WHEN client IS NULL;
      race.retries[client] := false;
      race.remaining[client] := cardinality(script.written);
      race.log := race.log || (judge.letter(client) || ' tries again.');
    END IF;
    race := judge.advance(race, script, client);
    client := 3 - client;
  END LOOP;
END $$;

-- Plays one run, and resets the tables unless it failed. `Race.play` describes the request, and `Race.Run` the answer.
CREATE FUNCTION judge.play(request text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  given CONSTANT jsonb := request;
  script CONSTANT judge.script := jsonb_populate_record(NULL::judge.script, given -> 'script');
  prefix CONSTANT text := given ->> 'prefix';
  locking CONSTANT text := given ->> 'locking';
  total CONSTANT int := cardinality(script.written);
  race judge.race := (ARRAY[total, total], '{false, false}', '{false, false}', locking <> '', false, '{}', '', '')::judge.race;
  client int;
  taken text := '';
  branches text[] := '{}';
BEGIN
  IF race.held THEN
    PERFORM judge.step('C', ARRAY['BEGIN', locking], false);
    race.log := race.log || ('C: BEGIN; ' || locking);
  END IF;
  WHILE race.code = '' AND (judge.is_ready(race, 1) OR judge.is_ready(race, 2)) LOOP
    IF length(taken) < length(prefix) THEN
      client := strpos('AB', substr(prefix, length(taken) + 1, 1));
    ELSIF judge.is_ready(race, 1) AND judge.is_ready(race, 2) THEN
      branches := branches || (taken || judge.letter(3 - client));
    END IF;
    IF NOT judge.is_ready(race, client) THEN client := 3 - client; END IF;
    taken := taken || judge.letter(client);
    race := judge.advance(race, script, client);
  END LOOP;
  IF race.held THEN
    PERFORM judge.step('C', '{COMMIT}', false);
    race.log := race.log || 'C: COMMIT'::text;
    race.held := false;
  END IF;
  race := judge.finish(race, script);
  RETURN json_build_object(
    'log', race.log, 'branches', branches, 'waited', race.waited, 'code', race.code, 'error', race.error,
    'state', CASE race.code WHEN '' THEN judge.inspect('SELECT observe_and_reset()') ELSE '[]' END);
END $$;
