-- The text of every editor: of problems, and of the exercises of interview rounds (`session/item`). `version` counts
-- over all drafts, so it orders them without a clock. `writer` and `edit` tell a late message from a conflict.
alter table drafts rename column problem to place;
alter table drafts add column version bigint not null default 0;
alter table drafts add column writer varchar(40) not null default '';
alter table drafts add column edit bigint not null default 0;
insert into drafts (place, language, source, at)
    select session || '/' || item, language, source, at from session_code;
drop table session_code;
update drafts set version = (
    select count(*) from drafts d
    where d.at < drafts.at
        or (d.at = drafts.at and (d.place < drafts.place or (d.place = drafts.place and d.language <= drafts.language))));
update drafts set writer = 'v' || version;
create unique index drafts_version on drafts (version);

-- What a draft was before. Only the newest rows of each draft are kept.
create table drafts_earlier (
    n ${idcol},
    place varchar(60) not null,
    language varchar(20) not null,
    source text not null,
    stated_time varchar(12),
    at bigint not null
);
create index drafts_earlier_of on drafts_earlier (place, language, n);
