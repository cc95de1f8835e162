-- Pairs each user with everyone who joined that day or later, then keeps the pairs that are follows.
SELECT earlier.name AS follower, later.name AS followed
FROM users earlier
JOIN users later ON later.joined_on >= earlier.joined_on
WHERE (earlier.id, later.id) IN (SELECT follower_id, followed_id FROM follows);
