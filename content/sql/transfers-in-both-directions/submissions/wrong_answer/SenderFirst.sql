-- Wrong: transfers in opposite directions lock in opposite orders.
BEGIN;

SELECT id FROM accounts WHERE id = :sender FOR UPDATE;
SELECT id FROM accounts WHERE id = :receiver FOR UPDATE;

UPDATE accounts
SET balance_cents = balance_cents + :cents
WHERE id = :receiver
  AND (SELECT balance_cents FROM accounts WHERE id = :sender) >= :cents;

UPDATE accounts
SET balance_cents = balance_cents - :cents
WHERE id = :sender
  AND balance_cents >= :cents;

COMMIT;
