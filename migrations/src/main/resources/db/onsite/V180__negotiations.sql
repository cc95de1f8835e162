-- Practice negotiations, as the candidate sent them: `said` is a JSON object of texts. The one with `seq` 0 has the offer,
-- the recruiter and the seed; each later one is a move. What the recruiter says follows from them.
create table negotiations (
    n ${idcol},
    practice varchar(40) not null,
    seq integer not null,
    said text not null,
    at bigint not null,
    unique (practice, seq)
);
