# Practice for the debrief. The answers are shuffled.
questions:
  - id: credit
    ask: When can a customer withdraw the coins from a deposit?
    right: Once enough blocks follow its block
    wrong:
      - {say: "Once our node has seen the transaction", reply: "The sender can still replace it with one that pays somebody else."}
      - {say: "Once it's included in a block", reply: "The latest blocks get replaced every day."}
      - {say: "Once two of our nodes report its block", reply: "Both can be on the same fork."}
  - id: detect
    ask: How do you notice that the chain has replaced a block?
    right: The next block's parent isn't the one we stored
    wrong:
      - {say: "The next block's height goes down", reply: "The new branch is usually at least as long as the old one."}
      - {say: "The next block's timestamp is too early", reply: "Both branches can have perfectly normal timestamps."}
      - {say: "The same deposit is reported twice", reply: "A deposit that vanishes isn't reported again at all."}
  - id: retry
    ask: The signer times out, and the chain doesn't show the transaction. What do you do?
    right: Retry with the same nonce
    wrong:
      - {say: "Retry with the next free nonce", reply: "The first transaction may be on its way, and both would be valid."}
      - {say: "Give the coins back to the customer", reply: "They may get the withdrawal, too."}
      - {say: "Send it from a different wallet", reply: "The chain would see two unrelated payments."}
  - id: spend
    ask: A customer with 10 coins asks for two withdrawals of 8 at once. What stops the second?
    right: One update that checks and reserves
    wrong:
      - {say: "Reading the balance before each one", reply: "Both can read 10 before either subtracts."}
      - {say: "The chain, which rejects overdrafts", reply: "It only sees our hot wallet, which has plenty."}
      - {say: "The idempotency key on each request", reply: "These are two requests, with two keys."}
  - id: identity
    ask: What identifies a deposit, so that you never credit it twice?
    right: Its chain, transaction and position in it
    wrong:
      - {say: "The hash of its block, and its position in that block", reply: "After a fork, the same transaction can appear in another block."}
      - {say: "Its transaction's hash alone", reply: "One transaction can pay several of our customers."}
      - {say: "Its sender, recipient and amount", reply: "Somebody can send the same amount twice."}
  - id: theft
    ask: An attacker controls the API and the database. What limits the loss?
    right: A signer with its own limits and few coins
    wrong:
      - {say: "A hardware module that won't export its keys", reply: "They don't need the key, if it signs whatever the API asks."}
      - {say: "A two-factor check in the API", reply: "They control the API, so they skip the check."}
      - {say: "A daily limit in each customer's row", reply: "They can change that row."}
