-- Submissions can be for exercises of any kind, with the same ids as in `done`.
alter table submissions rename column problem to exercise;
update submissions set exercise = 'problem:' || exercise;
