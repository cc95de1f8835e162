-- Wrong: drops the messages from the higher ID to the lower one.
SELECT LEAST(sender_id, receiver_id) AS first_id,
       GREATEST(sender_id, receiver_id) AS second_id,
       COUNT(*) AS messages,
       MAX(sent_at) AS last_sent_at
FROM messages
WHERE sender_id <= receiver_id
GROUP BY first_id, second_id;
