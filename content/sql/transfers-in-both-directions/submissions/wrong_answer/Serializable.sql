-- Wrong: updates deadlock at every isolation level.
BEGIN ISOLATION LEVEL SERIALIZABLE;

UPDATE accounts
SET balance_cents = balance_cents + :cents
WHERE id = :receiver
  AND (SELECT balance_cents FROM accounts WHERE id = :sender) >= :cents;

UPDATE accounts
SET balance_cents = balance_cents - :cents
WHERE id = :sender
  AND balance_cents >= :cents;

COMMIT;
