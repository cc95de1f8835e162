-- What people did. One set for SQLite and PostgreSQL: only ${idcol} differs.
-- Times are milliseconds since 1970 in UTC.

create table people (
    n ${idcol},
    name text not null unique,
    at bigint not null
);
-- The one whose computer it is. They have no name.
insert into people (name, at) values ('', 0);

-- The latest entry for an id counts. `body` is the JSON of the record that `kind` names; without one, the entry removes what
-- was there.
create table entries (
    n ${idcol},
    person bigint not null references people (n),
    kind text not null,
    id text not null,
    body text,
    at bigint not null
);
create index entries_of_id on entries (person, kind, id, n);
create index entries_of_kind on entries (person, kind, n);

-- `owed` is 1 if Onsite judges a submission without being asked: not if it came with an import.
create table submissions (
    n ${idcol},
    person bigint not null references people (n),
    id text not null unique,
    exercise text not null,
    language text not null,
    files text not null,
    stated_time text,
    scope text not null,
    inputs text,
    at bigint not null,
    owed integer not null default 1
);
create index submissions_of on submissions (person, exercise, scope, n);
-- Standings are asked for on most pages; the judgements themselves are long.
create index submissions_standings on submissions (person, scope, exercise, language, at, id);

-- `explained` is 0 while an explanation may still be added to the verdict, which itself never changes.
create table judgements (
    submission text not null primary key references submissions (id),
    verdict text not null,
    judgement text not null,
    at bigint not null,
    explained integer not null default 1
);
create index judgements_by_verdict on judgements (verdict, submission);
create index judgements_unexplained on judgements (submission) where explained = 0;

-- The text of every editor: of exercises, and of those in interview rounds (`session/item`). The row with a `version` is the
-- current text. The others are earlier ones, of which only the newest are kept; `aside` is 1 if an import put it there,
-- although the draft doesn't continue it. `version` counts over all drafts of a person, so it orders them without a clock.
-- `writer` and `edit` tell a late message from a conflict.
create table drafts (
    n ${idcol},
    person bigint not null references people (n),
    place text not null,
    language text not null,
    source text not null,
    stated_time text,
    at bigint not null,
    version bigint,
    writer text not null default '',
    edit bigint not null default 0,
    aside integer not null default 0
);
create index drafts_of on drafts (person, place, language, n);
create unique index drafts_current on drafts (person, place, language) where version is not null;
