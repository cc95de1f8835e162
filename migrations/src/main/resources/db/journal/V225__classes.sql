-- A class is some of a group's members. A member can be in several.
create table classes (
    n ${idcol},
    name text not null
);

create table enrollments (
    class bigint not null references classes (n) on delete cascade,
    person bigint not null references members (person) on delete cascade,
    primary key (class, person)
);

-- An assignment without a class is for the whole group. An invitation with one also enrolls whoever uses it.
alter table assignments add column class bigint references classes (n) on delete cascade;
alter table tickets add column class bigint references classes (n) on delete cascade;

-- Whether teachers also see, by name, what the person has finished. Earlier consent didn't cover that.
alter table consents add column completion integer not null default 0;
