-- Submissions run inside SECURITY DEFINER functions of a plain role, where they can't switch back to the superuser.
-- That role can't reach the schema `judge`, and its transaction never commits, so no deferred code runs outside them.
CREATE ROLE candidate LOGIN;
CREATE SCHEMA judge;
CREATE SCHEMA extensions;
GRANT USAGE ON SCHEMA extensions TO PUBLIC;
CREATE EXTENSION btree_gist SCHEMA extensions;
CREATE EXTENSION citext SCHEMA extensions;
CREATE EXTENSION dblink SCHEMA judge;
ALTER SCHEMA public OWNER TO candidate;
ALTER ROLE candidate SET search_path = public, mysql, extensions;
ALTER ROLE candidate SET deadlock_timeout = '20ms';
ALTER ROLE candidate SET statement_timeout = '5s';
REVOKE EXECUTE ON FUNCTION pg_sleep, set_config FROM PUBLIC;

-- Takes {"keep": false, "jobs": [[{"sql": …, "returnsRows": …}, …], …]}, and returns a list of outcomes for each job.
-- A statement that fails doesn't stop its job. Each job is undone unless "keep" is set.
CREATE FUNCTION judge.run(request text) RETURNS text SECURITY DEFINER LANGUAGE plpgsql AS $$
DECLARE
  keep CONSTANT boolean := request::json ->> 'keep';
  job json; statement text; returns_rows boolean; r record; changed bigint; hint text; broken text; bytes bigint;
  rows text[]; outcomes text[]; jobs text[] := '{}';
BEGIN
  FOR job IN SELECT json_array_elements(request::json -> 'jobs') LOOP
    outcomes := '{}';
    BEGIN
      SET CONSTRAINTS ALL IMMEDIATE;
      FOR statement, returns_rows IN SELECT * FROM json_to_recordset(job) AS call(sql text, "returnsRows" boolean) LOOP
        BEGIN
          IF returns_rows THEN
            rows := '{}';
            bytes := 0;
            FOR r IN EXECUTE statement LOOP
              rows := rows || to_json(r)::text;
              bytes := bytes + octet_length(rows[cardinality(rows)]);
              IF bytes > 200000 THEN RAISE 'it returns far too much' USING ERRCODE = 'program_limit_exceeded'; END IF;
            END LOOP;
            outcomes := outcomes || ('{"rows":' || to_json('[' || array_to_string(rows, ',') || ']') || '}');
          ELSE
            EXECUTE statement;
            GET DIAGNOSTICS changed = ROW_COUNT;
            outcomes := outcomes || ('{"changed":' || changed || '}');
          END IF;
        EXCEPTION WHEN OTHERS OR query_canceled OR assert_failure THEN
          GET STACKED DIAGNOSTICS hint = PG_EXCEPTION_HINT, broken = CONSTRAINT_NAME;
          outcomes := outcomes || json_build_object(
            'state', SQLSTATE, 'message', left(SQLERRM, 500), 'hint', left(hint, 500), 'constraint', broken)::text;
        END;
      END LOOP;
      IF NOT keep THEN RAISE 'undo'; END IF;
    EXCEPTION WHEN raise_exception THEN NULL;
    END;
    jobs := jobs || ('[' || array_to_string(outcomes, ',') || ']');
  END LOOP;
  RETURN '[' || array_to_string(jobs, ',') || ']';
END $$;

-- Has no handler, so that the log shows where the error is.
CREATE FUNCTION judge.locate(statement text) RETURNS void SECURITY DEFINER LANGUAGE plpgsql AS $$
BEGIN
  EXECUTE statement;
END $$;

ALTER FUNCTION judge.run OWNER TO candidate;
ALTER FUNCTION judge.locate OWNER TO candidate;

-- The rest drives the clients of a real server, for two transactions.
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
    PERFORM set_config('client.' || client, pid, false) FROM judge.dblink(client, 'SELECT pg_backend_pid()') AS t(pid text);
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

-- Takes a client's name of one letter, and statements to send, each but the first after a line break and a semicolon,
-- or none to go on with its last ones. Returns once those have ended or wait for a lock: "done", "waiting", or the
-- failed statement's number, SQLSTATE and message. It never sleeps, because the time limit counts this process's CPU.
CREATE FUNCTION judge.step(request text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  client CONSTANT text := left(request, 1);
  statements CONSTANT int := cardinality(string_to_array(substr(request, 2), E'\n;'));
  -- Most statements end sooner than the inspector could answer.
  ask_at CONSTANT timestamptz := clock_timestamp() + statements * interval '0.3 ms';
  outcome text := 'done';
  ignored text;
BEGIN
  IF statements > 0 THEN
    ignored := judge.dblink_send_query(client, substr(request, 2));
    ignored := set_config('results.' || client, statements::text, false);
  END IF;
  FOR result IN 1..current_setting('results.' || client)::int + 1 LOOP -- the last call only reads the end of the results
    WHILE judge.dblink_is_busy(client) = 1 LOOP
      CONTINUE WHEN clock_timestamp() < ask_at;
      IF judge.inspect(format('SELECT pg_blocking_pids(%s)', current_setting('client.' || client))) <> '{}' THEN
        RETURN 'waiting';
      END IF;
    END LOOP;
    BEGIN
      PERFORM FROM judge.dblink_get_result(client) AS t(ignored text);
    EXCEPTION WHEN OTHERS OR query_canceled THEN
      IF SQLERRM NOT LIKE 'remote query result rowtype%' THEN
        outcome := concat_ws(' ', result, SQLSTATE, left(SQLERRM, 500));
      END IF;
    END;
  END LOOP;
  RETURN outcome;
END $$;
