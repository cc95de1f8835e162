-- What teachers assigned to the group. `body` is the JSON of the record that `kind` names, and `due` an ISO date.
create table assignments (
    n ${idcol},
    title text not null,
    kind text not null,
    body text not null,
    due text not null,
    at bigint not null,
    withdrawn integer not null default 0
);

-- Whether a person lets teachers see how they do with assignments. Without a row, they haven't answered. It isn't in the
-- journal, because an export must not carry one group's consent into another.
create table consents (
    person bigint not null primary key references members (person) on delete cascade,
    shares integer not null,
    at bigint not null
);
