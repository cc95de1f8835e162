-- The list of each day that the candidate practiced. Rows are only added, and the newest row of a day counts.
create table day_lists (
    n ${idcol},
    day varchar(10) not null,
    steps text not null,
    at bigint not null
);
create index day_lists_day on day_lists (day);
