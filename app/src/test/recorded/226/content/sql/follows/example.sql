INSERT INTO follows (follower_id, followed_id) VALUES (1, 2);
-- Refused: user 1 already follows user 2.
INSERT INTO follows (follower_id, followed_id) VALUES (1, 2);
INSERT INTO follows (follower_id, followed_id) VALUES (2, 1);
