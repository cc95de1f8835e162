-- Wrong: the subquery reads the balance before the update waits for its lock.
UPDATE accounts
SET balance_cents = balance_cents + CASE WHEN id = :sender THEN -:cents ELSE :cents END
WHERE id IN (:sender, :receiver)
  AND (SELECT balance_cents FROM accounts WHERE id = :sender) >= :cents;
