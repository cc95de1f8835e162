-- System design interviews, as the candidate did them: `said` is a JSON object of texts, and `do` in it says what kind of
-- step it is. What the interviewer says follows from them.
create table design_interviews (
    n ${idcol},
    practice varchar(40) not null,
    seq integer not null,
    said text not null,
    at bigint not null,
    unique (practice, seq)
);
