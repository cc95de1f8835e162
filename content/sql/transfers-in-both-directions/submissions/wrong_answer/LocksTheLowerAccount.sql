-- Wrong: it locks only the lower account, so transfers from 3 to 1 and from 3 to 2 both see the old balance.
BEGIN;
SELECT id FROM accounts WHERE id = LEAST(:sender, :receiver) FOR UPDATE;
UPDATE accounts SET balance_cents = balance_cents + CASE WHEN id = :sender THEN -:cents ELSE :cents END
WHERE id IN (:sender, :receiver)
  AND (SELECT balance_cents FROM accounts WHERE id = :sender) >= :cents;
COMMIT;
