-- What the candidate practiced, whatever kind of exercise it was. Rows are only added, and the newest row of a cause
-- counts. Without a rating, they spent time on the exercise, but didn't finish it. Without `millis`, they took it back.
create table done (
    n ${idcol},
    cause varchar(200) not null,
    exercise varchar(120) not null,
    rating integer check (rating between 1 and 4),
    reason varchar(500) not null,
    millis bigint,
    at bigint not null,
    written_at bigint not null
);
create index done_cause on done (cause);
create index done_exercise on done (exercise);
