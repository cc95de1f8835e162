INSERT INTO users (id, team_id, name) VALUES (1, 1, 'ann');
-- Refused: the ID is taken.
INSERT INTO users (id, team_id, name) VALUES (1, 1, 'bob');
UPDATE users SET deleted_at = '2025-03-10 12:00' WHERE id = 1;
INSERT INTO users (id, team_id, name) VALUES (2, 1, 'ann');
