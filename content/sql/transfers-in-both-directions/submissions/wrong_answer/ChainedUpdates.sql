-- Wrong: it is one statement, but it still locks the sender first.
WITH debited AS (
  UPDATE accounts SET balance_cents = balance_cents - :cents WHERE id = :sender AND balance_cents >= :cents RETURNING id
)
UPDATE accounts
SET balance_cents = balance_cents + :cents
WHERE id = :receiver AND EXISTS (SELECT FROM debited);
