# Practice for the debrief. The answers are shuffled.
questions:
  - id: when
    ask: When does the model run?
    right: On a timer, for each zone
    wrong:
      - say: Whenever a rider asks for a quote
        reply: Every quote would wait for it, and fail with it.
      - say: Whenever an event arrives
        reply: A crowd would cause thousands of runs for one multiplier.
      - say: When a rider orders the ride
        reply: The rider has to see the price before ordering.
  - id: demand
    ask: A rider opens the app ten times in a minute. How much demand is that?
    right: One rider in this window
    wrong:
      - say: Ten, one for each event
        reply: Then checking the price would raise it.
      - say: None, until they order a ride
        reply: Orders fall when the price rises, so you'd miss the people who are waiting.
      - say: One rider for the rest of the day
        reply: They may have left a few minutes later.
  - id: price
    ask: Where does an order's price come from?
    right: The quote that we signed or stored
    wrong:
      - say: The zone's current multiplier
        reply: It may have changed since the rider looked.
      - say: A number that the app sends us
        reply: A modified app could send any number.
      - say: The zone's average over two minutes
        reply: That isn't the price that the rider saw.
  - id: age
    ask: The stream is ten minutes behind, but the model keeps running. How does a quote notice?
    right: Each multiplier has the time of its events
    wrong:
      - say: Each multiplier has the time it was saved
        reply: It was saved a moment ago, from old counts.
      - say: The cache entry expires after five minutes
        reply: Every run writes it again, so it never expires.
      - say: The call to the model runs into its timeout
        reply: The model is healthy. Its inputs are old.
  - id: partition
    ask: How do you partition the events?
    right: By person, then add up the counts by zone
    wrong:
      - say: By city, with one worker for each
        reply: One worker would have to keep up with your largest city.
      - say: By the second in which they were sent
        reply: All current events would go to the same worker.
      - say: By type, so riders and drivers are apart
        reply: That gives you only two partitions, however much you grow.
  - id: cap
    ask: A city caps prices during a flood. Where do you apply the cap?
    right: In the service that makes quotes
    wrong:
      - say: In the model's training data
        reply: That takes days, and guarantees nothing.
      - say: In the workers that run the model
        reply: If they're stuck, the last high multiplier stays in use.
      - say: In the rider's app, before display
        reply: We'd show one price and charge another.
