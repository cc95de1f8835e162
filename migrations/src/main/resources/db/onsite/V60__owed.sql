-- Whether Onsite owes a judgement to a submission that has none: 1 if it was handed in here, 0 if it came with an import
-- and nobody has asked to have it judged.
alter table submissions add column owed integer not null default 1;
