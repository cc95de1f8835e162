-- A worker may not read journals, so the job for a pasted problem carries that problem's files, as JSON.
alter table jobs add column pasted text;

-- Why a worker takes no jobs, or none in some language: one sentence on each line.
alter table machines add column faults text not null default '';
