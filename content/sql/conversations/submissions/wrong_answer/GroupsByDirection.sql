-- Wrong: gives each direction its own row.
SELECT LEAST(sender_id, receiver_id) AS first_id,
       GREATEST(sender_id, receiver_id) AS second_id,
       COUNT(*) AS messages,
       MAX(sent_at) AS last_sent_at
FROM messages
GROUP BY sender_id, receiver_id;
