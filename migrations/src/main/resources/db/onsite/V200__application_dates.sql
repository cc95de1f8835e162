-- The day on which a change to an application really happened, if the candidate entered it later. The last row counts.
create table application_dates (
    n ${idcol},
    application text not null,
    changed_at bigint not null,
    happened_on text not null,
    at bigint not null
);
