-- 0 while an explanation may still be added to the verdict, which itself never changes.
alter table judgements add column explained integer not null default 1;
-- Few rows are 0 at any time; the others are long.
create index judgements_explaining on judgements (submission) where explained = 0;
