-- Stories for behavioral rounds. Rows are only added, and the latest row of a story counts. `answers` has the questions
-- and principles that it's good for: words between commas.
create table stories (
    n ${idcol},
    id varchar(40) not null,
    removed integer not null,
    title varchar(80) not null,
    situation text not null,
    task text not null,
    action text not null,
    result text not null,
    numbers text not null,
    answers varchar(2000) not null,
    at bigint not null,
    unique (id, at)
);
