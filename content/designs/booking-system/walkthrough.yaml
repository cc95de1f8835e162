# Practice for the debrief. The answers are shuffled.
questions:
  - id: constraint
    ask: Which unique constraint stops two stays from overlapping?
    right: Place and night, with a row per night
    wrong:
      - {say: "Place and check-in date, per booking", reply: "June 3 to 6 and June 5 to 8 start on different days."}
      - {say: "Place, check-in date and checkout date", reply: "That only rejects two identical stays."}
      - {say: "Guest and night, with a row for each night", reply: "Two different guests could still get the same place."}
  - id: hold
    ask: A guest takes five minutes to pay. What keeps the nights for them?
    right: Committed rows with a deadline
    wrong:
      - {say: "A transaction that stays open", reply: "Every paying guest would tie up a connection, and other guests would wait for the lock."}
      - {say: "A lock in the web server's memory", reply: "Other servers can't see it."}
      - {say: "A flag on the cached calendar", reply: "The cache can lose it, and bookings don't read the cache."}
  - id: stale
    ask: The calendar shows a night as free, but it was booked ten seconds ago. A guest tries to book it. What happens?
    right: The insert fails, and they pick other dates
    wrong:
      - {say: "Both bookings stand until a nightly check", reply: "By then, two guests have bought flights."}
      - {say: "A second look at the replica catches it", reply: "The replica may be behind, too."}
      - {say: "The newer booking replaces the older", reply: "The first guest already has a confirmation."}
  - id: date
    ask: How do you store the night of June 5 at a place in Tokyo?
    right: As a date, with no time or zone
    wrong:
      - {say: "As midnight in the guest's time zone", reply: "Two guests would get different keys for the same night."}
      - {say: "As the timestamp of the guest's arrival", reply: "Arrivals at 3 p.m. and 4 p.m. wouldn't collide."}
      - {say: "As a UTC time, shown in the browser's zone", reply: "A guest in Los Angeles could see June 4."}
  - id: late
    ask: A payment is authorized after its hold has expired and the nights were resold. What do you do?
    right: Void it, and tell the guest
    wrong:
      - {say: "Confirm it, since it was first", reply: "The nights belong to somebody else now."}
      - {say: "Cancel the newer booking", reply: "That guest did everything right, and has a confirmation."}
      - {say: "Ignore the message", reply: "The money would stay tied up on their card."}
  - id: shard
    ask: The bookings outgrow one database. What do you shard by?
    right: The ID of the place that's booked
    wrong:
      - {say: "The ID of the guest who books", reply: "Two guests who want one night would land on different shards, where no constraint sees both."}
      - {say: "The month of the night", reply: "A stay can span two months, and next month's shard would get most of the load."}
      - {say: "A hash of the booking's own ID", reply: "Overlapping bookings would land on different shards."}
