# Practice for the debrief. The answers are shuffled.
questions:
  - id: store
    ask: Why can the latest positions live only in memory?
    right: Every one is replaced within seconds
    wrong:
      - say: Servers rarely restart
        reply: They restart with every release. The design has to allow for it.
      - say: The archive can always restore them exactly
        reply: It's written late, so those positions are out of date.
      - say: Riders never notice a missing driver
        reply: They'd notice an empty map if it lasted.
  - id: stop
    ask: When can a search stop reading more cells?
    right: When no unread cell could hold anyone closer than the 20th
    wrong:
      - say: As soon as it has found 20 drivers in the cells so far
        reply: A closer one may be just across the next boundary.
      - say: After the rider's cell and the eight cells around it
        reply: In the suburbs, those may all be empty.
      - say: When a whole ring of cells turns out to be empty
        reply: That ring could be a river or a park, with drivers beyond it.
  - id: order
    ask: Two updates from one phone arrive in the wrong order. Which do you keep?
    right: The one with the higher sequence number
    wrong:
      - say: The one that reached the server last
        reply: That's the older one, so the car jumps backward.
      - say: The one that's closer to the stored position
        reply: The older one is usually closer.
      - say: Both, and let the search take their average
        reply: The driver isn't at the average.
  - id: silent
    ask: A driver's battery dies. How do they leave the results?
    right: Searches skip old positions
    wrong:
      - say: The app signs off before it closes
        reply: A dead phone sends nothing.
      - say: A nightly job deletes idle drivers
        reply: Riders would see that car all day.
      - say: Their next update marks them as offline
        reply: There won't be a next update.
  - id: move
    ask: A driver crosses into a cell on another shard, and is briefly in both. What does a search do?
    right: It keeps the newer entry for that driver
    wrong:
      - say: It waits for a lock on both shards
        reply: Searches would slow down to prevent a duplicate that's easy to remove.
      - say: It keeps the entry that's closer to the rider
        reply: That may be where the driver used to be.
      - say: It drops the driver from the results
        reply: You'd hide a driver whose position you know.
  - id: hot
    ask: One cell gets most of the searches. What takes load off its shard?
    right: A one-second copy in each search server
    wrong:
      - say: Twice as many shards in the cluster
        reply: The cell still lives on one of them.
      - say: Consistent hashing with more virtual nodes
        reply: That spreads many keys evenly, but this is one key.
      - say: A cache keyed by each rider's exact coordinates
        reply: No two riders have the same coordinates.
