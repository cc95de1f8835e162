-- Right: it locks both rows in order, and checks the balance that it read under the lock.
WITH locked AS (
  SELECT id, balance_cents FROM accounts WHERE id IN (:sender, :receiver) ORDER BY id FOR UPDATE
)
UPDATE accounts
SET balance_cents = balance_cents + CASE WHEN id = :sender THEN -:cents ELSE :cents END
WHERE id IN (:sender, :receiver)
  AND (SELECT SUM(balance_cents) FILTER (WHERE id = :sender) FROM locked) >= :cents;
