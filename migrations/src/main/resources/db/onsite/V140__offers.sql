-- Offers, what others earn, and the candidate's own wishes. Rows are only added: the newest one of an id counts. `fields` is
-- a JSON object with what was typed into the form.
create table offers (
    n ${idcol},
    id varchar(40) not null,
    kind varchar(20) not null,
    fields text not null,
    removed integer not null,
    at bigint not null
);
