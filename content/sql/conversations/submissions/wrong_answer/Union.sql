-- Wrong: UNION merges messages that have the same users and time.
SELECT first_id, second_id, COUNT(*) AS messages, MAX(sent_at) AS last_sent_at
FROM (
  SELECT sender_id AS first_id, receiver_id AS second_id, sent_at FROM messages WHERE sender_id <= receiver_id
  UNION
  SELECT receiver_id, sender_id, sent_at FROM messages WHERE receiver_id <= sender_id
) AS pairs
GROUP BY first_id, second_id;
