-- Also locks the accounts in between.
BEGIN;

SELECT id FROM accounts WHERE id BETWEEN SYMMETRIC :sender AND :receiver ORDER BY id FOR UPDATE;

UPDATE accounts
SET balance_cents = balance_cents + :cents
WHERE id = :receiver
  AND (SELECT balance_cents FROM accounts WHERE id = :sender) >= :cents;

UPDATE accounts
SET balance_cents = balance_cents - :cents
WHERE id = :sender
  AND balance_cents >= :cents;

COMMIT;
