-- Records have gained kinds and fields. An older Onsite would drop them without a word, so the version goes up, and it refuses
-- the database instead.

-- Saving a draft looks for the highest version, and would otherwise read the text of every draft.
create index drafts_by_version on drafts (person, version);
