# Practice for the debrief. The answers are shuffled.
questions:
  - id: mask
    ask: A guest checks in on June 3 and out on June 6. Which nights must be free?
    right: June 3, 4 and 5
    wrong:
      - say: June 3, 4, 5 and 6
        reply: They leave on the morning of June 6, so someone else can have that night.
      - say: June 3 and June 6
        reply: Another guest could be staying on June 4.
      - say: June 4, 5 and 6
        reply: They sleep there on June 3, and not on June 6.
  - id: order
    ask: When do you filter by availability?
    right: Before you cut the list to the best places
    wrong:
      - say: After you've picked the best 20
        reply: On a busy weekend, most of those are taken, and the page is nearly empty.
      - say: When the guest opens a listing
        reply: They'd open one booked place after another.
      - say: Once a night, when you rebuild the whole index
        reply: Bookings have to show up within seconds.
  - id: truth
    ask: What keeps two guests from booking the same night?
    right: A constraint in the calendar database
    wrong:
      - say: Updating the index before we confirm a booking
        reply: Both guests may have seen the place before either update.
      - say: Reading the calendar just before we write
        reply: Both requests can read “free” before either one writes.
      - say: Clearing the cache after each booking is made
        reply: The other guest already has the results on their screen.
  - id: version
    ask: A slow import reaches the index after a newer booking. What keeps it from reopening those nights?
    right: The index rejects an older version of a calendar
    wrong:
      - say: Each queue delivers its messages in order
        reply: They came through different queues.
      - say: The index keeps the write that came last
        reply: That's the import, with the old calendar.
      - say: Workers retry until their write succeeds
        reply: The import's write does succeed. That's the problem.
  - id: key
    ask: What's a good cache key for a search?
    right: The map's cells, the dates and the filters
    wrong:
      - say: The exact corners of the map, and the dates
        reply: Hardly any two guests have exactly the same map.
      - say: The map's cells and the filters
        reply: A place that's free in March may be taken in July.
      - say: The guest's ID, with the name of the city
        reply: They'd get the same results after changing their dates.
  - id: shard
    ask: The index has outgrown one machine. How do you keep most searches on one shard?
    right: Shard by region
    wrong:
      - say: Shard by listing ID
        reply: Every area has places on every shard.
      - say: Shard by month
        reply: Each shard needs all listings, and stays cross months.
      - say: Shard by the host's ID
        reply: Guests search for an area, which has many hosts.
