name: Wallets and Transfers
kind: schema
difficulty: medium
minutes: 25
chapter: Design the schema
order: 46
aliases: [idempotency key, composite foreign key, digital wallet]
observe: |
  SELECT 'accounts' AS "table", id::bigint AS account_id, currency::text, balance_cents::bigint AS cents, NULL::bigint AS receiver_id, NULL::text AS request_key
  FROM accounts
  UNION ALL
  SELECT 'transfers', sender_id::bigint, currency::text, cents::bigint, receiver_id::bigint, request_key::text
  FROM transfers
steps:
  record a transfer: INSERT INTO transfers (request_key, sender_id, receiver_id, currency, cents) VALUES (:key, :sender, :receiver, :currency, :cents)
  set a balance: UPDATE accounts SET balance_cents = :balance WHERE id = :account
  change a currency: UPDATE accounts SET currency = :new_currency WHERE id = :account
  change two currencies: UPDATE accounts SET currency = :new_currency WHERE id IN (:sender, :receiver)
  close an account: DELETE FROM accounts WHERE id = :account
  open two accounts and transfer: WITH opened AS (INSERT INTO accounts (id, currency, balance_cents) VALUES (2000000000, :new_currency, 0), (2000000001, :new_currency, 0)) INSERT INTO transfers (request_key, sender_id, receiver_id, currency, cents) VALUES (:key, 2000000000, 2000000001, :new_currency, :cents)
values:
  key: [A, B, C, A, A, B, a, 20-chars-long-key-20]
  sender: [1, 2, 1, 2, 4]
  receiver: [3, 2, 1, 3, 5]
  currency: [EUR, EUR, EUR, USD]
  cents: [500, 1, 5000, 99999999, 100000000]
  account: [1, 2, 3, 4, 5]
  balance: [500, 0, 100000000]
  new_currency: [USD, EUR, USD, EUR, ISK, XTS]
nonsense:
  key: [null]
  sender: [null, 999]
  receiver: [null, 999]
  currency: [null]
  cents: [null, 0, -1]
  balance: [-1]
rules:
  no_debt: A balance can't be negative.
  once_per_request: A sender can use each request key only once.
  real_sender: A transfer's sender must exist and have the transfer's currency, and can't be deleted or switch currencies later.
  real_receiver: A transfer's receiver must exist and have the transfer's currency, and can't be deleted or switch currencies later.
  two_accounts: A transfer needs two different accounts.
  positive_amount: A transfer moves at least one cent.
hints:
  - Write one constraint for each rule. `ALTER TABLE accounts ADD …` adds one to the existing table.
  - A `CHECK` can't look at another table. Which kind of constraint can?
  - A foreign key can have two columns, such as an account and its currency.
  - The columns that a foreign key refers to need a unique constraint, so add `UNIQUE (id, currency)` to `accounts`.
