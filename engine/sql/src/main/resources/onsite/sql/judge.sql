-- Submissions run inside SECURITY DEFINER functions of a plain role, where they can't switch back to the superuser.
-- That role can't reach the schema `judge`, and its transaction never commits, so no deferred code runs outside them.
CREATE ROLE candidate LOGIN;
CREATE SCHEMA judge;
CREATE SCHEMA extensions;
GRANT USAGE ON SCHEMA extensions TO PUBLIC;
CREATE EXTENSION btree_gist SCHEMA extensions;
CREATE EXTENSION citext SCHEMA extensions;
CREATE FUNCTION extensions.uuid_generate_v4() RETURNS uuid RETURN gen_random_uuid(); -- what schemas want from uuid-ossp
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
  given CONSTANT jsonb := request;
  keep CONSTANT boolean := given -> 'keep';
  job jsonb; statement text; returns_rows boolean; r record; changed bigint; hint text; broken text; bytes bigint;
  rows text[]; outcomes text[]; jobs text[] := '{}';
BEGIN
  FOR job IN SELECT jsonb_array_elements(given -> 'jobs') LOOP
    outcomes := '{}';
    BEGIN
      SET CONSTRAINTS ALL IMMEDIATE;
      FOR statement, returns_rows IN SELECT * FROM jsonb_to_recordset(job) AS call(sql text, "returnsRows" boolean) LOOP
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

-- The clock stands still in a transaction, so a key with `created_at DEFAULT now()` would seem to refuse duplicates.
-- This gives each row another day in such columns. The days are in the past, where a CHECK would expect them.
CREATE SEQUENCE extensions.days_ago INCREMENT -1 MINVALUE 0 MAXVALUE 60 CYCLE;
GRANT USAGE ON extensions.days_ago TO candidate;
CREATE FUNCTION extensions.let_time_pass() RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  clock CONSTANT text := '\m(now|transaction_timestamp|statement_timestamp|clock_timestamp)\(\)|(CURRENT_|LOCAL)TIMESTAMP(\(\d\))?';
  change text;
BEGIN
  FOR change IN
    SELECT DISTINCT format('ALTER TABLE %s ALTER %I SET DEFAULT %s', adrelid::regclass, attname, moving)
    FROM pg_attrdef
    JOIN pg_attribute ON (attrelid, attnum) = (adrelid, adnum)
    JOIN pg_index ON indrelid = adrelid AND (indisunique OR indisexclusion) AND strpos(pg_get_indexdef(indexrelid), attname) > 0,
      pg_get_expr(adbin, adrelid) AS written,
      replace(
        regexp_replace(written, clock, $sql$(\& - nextval('days_ago') * interval '1 day')$sql$),
        'CURRENT_DATE', $sql$(CURRENT_DATE - nextval('days_ago')::int)$sql$) AS moving
    WHERE moving <> written
  LOOP
    EXECUTE change;
  END LOOP;
END $$;
