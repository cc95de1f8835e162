-- Wrong: transfers between other accounts wait, too.
BEGIN;

LOCK TABLE accounts IN EXCLUSIVE MODE;

UPDATE accounts
SET balance_cents = balance_cents + :cents
WHERE id = :receiver
  AND (SELECT balance_cents FROM accounts WHERE id = :sender) >= :cents;

UPDATE accounts
SET balance_cents = balance_cents - :cents
WHERE id = :sender
  AND balance_cents >= :cents;

COMMIT;
