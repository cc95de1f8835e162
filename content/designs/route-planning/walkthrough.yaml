# Practice for the debrief. The answers are shuffled.
questions:
  - id: weight
    ask: What's the weight of an edge?
    right: The time it takes to drive, in that direction
    wrong:
      - say: The length of the road in meters
        reply: The shortest route is often not the fastest.
      - say: The current speed on that road
        reply: Speeds don't add up along a path.
      - say: The average driving time of its two directions
        reply: In the morning, only the way into town is jammed.
  - id: place
    ask: The graph takes 5 GB. Where does it live?
    right: In full, in every engine's memory
    wrong:
      - say: In a database, one row per road
        reply: A search would make thousands of queries, one after another.
      - say: In memory, sharded by a hash of the node
        reply: Almost every step would cross the network.
      - say: In object storage, read for each search
        reply: Loading it takes far longer than the search.
  - id: estimate
    ask: Which A* estimate never rules out the fastest route?
    right: Straight-line distance at the highest speed
    wrong:
      - say: Straight-line distance at the average speed limit
        reply: A highway beats that, so the estimate can be too high.
      - say: Yesterday's travel time from the same place
        reply: Today's roads may be emptier.
      - say: Distance along a street grid at the highest speed
        reply: A diagonal road is shorter, so the estimate can be too high.
  - id: jam
    ask: A jam forms inside one cell. What do you recompute?
    right: Its shortcuts, and those of the cells above it
    wrong:
      - say: The division of the whole map into cells
        reply: That depends on the roads, which haven't changed.
      - say: Only the time of that one segment
        reply: Long trips cross the cell on shortcuts, which still have the old time.
      - say: Nothing until next week's map arrives
        reply: Routes would lead into the jam.
  - id: closure
    ask: One bridge closes. Which saved routes can't be used?
    right: Those that cross it
    wrong:
      - say: Those that start near it
        reply: A trip from far away may cross it, too.
      - say: Those that end in the same tile
        reply: Most trips over a bridge end somewhere else.
      - say: All that were saved before it closed
        reply: Most of them never go near it.
  - id: outage
    ask: Traffic data stopped an hour ago. What do you use?
    right: Typical speeds, and the known closures
    wrong:
      - say: The last speeds that we received
        reply: Rush hour may have ended since then.
      - say: Speed limits, with every road open again
        reply: A bridge doesn't reopen because our feed broke.
      - say: No route at all until the data is current again
        reply: A slightly slower route is far better than none.
