-- The last target counts, whatever its time: a clock may have been ahead. Until now, the latest one did.
update targets set n = (select max(n) + 1 from targets)
where n = (select n from targets order by at desc, n desc limit 1);

-- 1 if an import put it there, although the draft doesn't continue it.
alter table drafts_earlier add column aside integer not null default 0;
