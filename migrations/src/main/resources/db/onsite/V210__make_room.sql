-- The tables of today have some of the same names. V212 moves the rows there.
alter table submissions rename to old_submissions;
alter table judgements rename to old_judgements;
alter table drafts rename to old_drafts;
