-- Whether teachers may also read the person's code for assigned exercises. Earlier consent didn't cover that.
alter table consents add column code integer not null default 0;

-- Teachers see no code from before a member joined the class, or from while an assignment was withdrawn.
alter table enrollments add column at bigint not null default 0;
alter table assignments add column withdrawn_at bigint not null default 0;

-- The state of the conversation about a member's submission or round, whose id is `work`. The comments themselves are in the
-- member's journal. `shared` is 1 while the member shows this work to teachers, whatever their consent.
create table threads (
    person bigint not null references members (person) on delete cascade,
    work text not null,
    shared integer not null default 0,
    commented integer not null default 0,
    unread_by_member integer not null default 0,
    unread_by_teachers integer not null default 0,
    at bigint not null,
    primary key (person, work)
);

-- The known mistake that a stuck member's submission behaves like; empty if there is none.
create table mistakes (
    submission text not null primary key references submissions (id) on delete cascade,
    mistake text not null
);

-- A server lists the toolchains that workers must have. A worker says whether it takes jobs for pasted problems.
alter table machines add column toolchains text not null default '';
alter table machines add column takes_pasted integer not null default 1;
