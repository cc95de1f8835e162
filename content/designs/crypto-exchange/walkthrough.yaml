# Practice for the debrief. The answers are shuffled.
questions:
  - id: first
    ask: Two orders have the same price. What decides which is filled first?
    right: Their positions in the pair's log
    wrong:
      - {say: "The timestamps from the two clients", reply: "A client can put any time on its order."}
      - {say: "The clocks of the two gateways", reply: "Those clocks differ by more than the gap between orders."}
      - {say: "Whichever thread gets the lock first", reply: "A replay could come out differently, so you couldn't recover or audit it."}
  - id: acknowledge
    ask: When do you tell a customer that you've received their order?
    right: Once a majority of the log's replicas has it
    wrong:
      - {say: "Once the gateway has validated it", reply: "If the gateway crashes, the order is gone."}
      - {say: "Once it's in the matcher's memory", reply: "If the matcher crashes, nothing can replay it."}
      - {say: "Once it's on the log leader's own disk", reply: "If that machine dies, the next leader has never seen it."}
  - id: shard
    ask: One matcher can't handle all 300 pairs. How do you split the work?
    right: By currency pair
    wrong:
      - {say: "By the customer's ID", reply: "A buyer and a seller on different matchers would never meet."}
      - {say: "Into buys and sells", reply: "A trade needs one of each."}
      - {say: "By ranges of prices", reply: "One large order can cross several ranges, and nearly all trading is at the current price."}
  - id: price
    ask: The best sell order asks $100. A buy order arrives with a limit of $102. What's the trade's price?
    right: $100, the resting order's price
    wrong:
      - {say: "$102, the new order's price", reply: "A limit is the most that the buyer will pay, and the book offered less."}
      - {say: "$101, halfway between the two limits", reply: "The buyer saw an offer at $100, and is entitled to it."}
      - {say: "The price of the last trade", reply: "That could be outside both limits."}
  - id: cancel
    ask: A customer cancels an order. When do you free its funds?
    right: When the matcher confirms it
    wrong:
      - {say: "When the request arrives", reply: "The order can still be filled, with money that they've spent again."}
      - {say: "When the cancellation is in the log", reply: "An order ahead of it in the log may fill theirs first."}
      - {say: "When a short timeout has passed", reply: "A matcher that's behind can take longer than any timeout."}
  - id: gap
    ask: A client gets book updates 41, 42 and 44. What should it do?
    right: Load a snapshot, and go on from there
    wrong:
      - {say: "Apply 44, since it's the newest", reply: "Update 43 may have changed another price, so its book would stay wrong."}
      - {say: "Ask the matcher to wait for it", reply: "One slow client would stop the market."}
      - {say: "Apply 44 now, and 43 if it turns up", reply: "If both change one price, the older value wins."}
