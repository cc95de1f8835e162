-- A row is what was known about an application after a change, and `sent` the email that the candidate sent.
-- The latest row counts. Dates and times are empty if nobody entered any.
alter table applications add column role text not null default '';
alter table applications add column contact text not null default '';
alter table applications add column email text not null default '';
alter table applications add column topic text not null default '';
alter table applications add column notes text not null default '';
alter table applications add column next_kind text not null default '';
alter table applications add column next_on text not null default '';
alter table applications add column next_time text not null default '';
alter table applications add column next_words text not null default '';
alter table applications add column sent text not null default '';

-- Stages were the ones of the guide, and each had an outcome: open, passed or failed.
update applications set
    outcome = case
        when outcome <> 'failed' then 'open'
        when stage = 'offer' then 'declined'
        when stage = 'start' then 'withdrawn'
        else 'rejected' end,
    stage = case stage
        when 'application' then 'applied'
        when 'onsite' then 'onsite'
        when 'committee' then 'onsite'
        when 'offer' then 'offer'
        when 'start' then 'signed'
        else 'screen' end;

-- A change that was undone, by its time.
create table applications_undone (
    n ${idcol},
    application text not null,
    changed_at bigint not null,
    at bigint not null,
    unique (application, changed_at)
);

-- How the candidate signs emails. The last row counts.
create table signatures (
    n ${idcol},
    name text not null,
    at bigint not null
);
