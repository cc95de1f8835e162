-- A group's queue of submissions, and the programs that work on it. On SQLite, both tables stay empty.

-- db-scheduler defines the first columns, and hands each row to one worker. `task_instance` is the id of a submission.
-- Workers only take jobs of their own `edition` (program and content) and languages. `timed` is 1 if the verdict depends on
-- how fast the code runs.
create table jobs (
    task_name text not null,
    task_instance text not null,
    task_data bytea,
    execution_time timestamptz not null,
    priority smallint not null,
    picked boolean not null,
    picked_by text,
    last_success timestamptz,
    last_failure timestamptz,
    consecutive_failures integer,
    last_heartbeat timestamptz,
    version bigint not null,

    person bigint not null,
    edition text not null,
    language text not null,
    timed integer not null,
    added timestamptz not null,
    primary key (task_instance, task_name)
);
create index jobs_in_turn on jobs (priority desc, execution_time) where not picked;
create index jobs_of on jobs (person);

-- Every server and worker renews its row every few seconds. A server's own row has no languages and no cores.
-- `busy` is the share of the cores that were in use since the last renewal.
create table machines (
    name text not null primary key,
    edition text not null,
    languages text not null,
    cores integer not null,
    busy real not null,
    seen timestamptz not null
);
