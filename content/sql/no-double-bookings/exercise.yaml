name: No Double Bookings
kind: schema
difficulty: hard
minutes: 25
chapter: Design the schema
order: 47
aliases: [hotel reservations, exclusion constraint]
observe: SELECT code::text, room_id, guest_id, check_in::date, check_out::date, price_cents::bigint, status::text FROM bookings
# Half of a story's steps are of the first kind.
steps:
  book: INSERT INTO bookings (code, room_id, guest_id, check_in, check_out, price_cents, status) VALUES (:code, :room, :guest, :from, :to, :price, :status)
  move: UPDATE bookings SET room_id = :room, check_out = :to WHERE code = :code
  cancel or restore: UPDATE bookings SET status = :status WHERE code = :code
  close a room: DELETE FROM rooms WHERE id = :room
  forget a guest: DELETE FROM guests WHERE id = :guest
  book a new room for a new guest: WITH room AS (INSERT INTO rooms (id) VALUES (2000000000)), guest AS (INSERT INTO guests (id) VALUES (2000000000)) INSERT INTO bookings (code, room_id, guest_id, check_in, check_out, price_cents, status) VALUES (:code, 2000000000, 2000000000, :from, :to, :price, :status)
values:
  code: [A, B, C, D, E, a, 12345ABCDE]
  room: [101, 102]
  guest: [1, 2]
  from: [2025-07-01, 2025-07-02, 2025-07-03, 2025-07-01, 2025-07-02, 2025-07-03, 2015-01-01, 2035-12-30]
  to: [2025-07-04, 2025-07-03, 2025-07-02, 2025-07-04, 2025-07-03, 2025-07-02, 2024-02-29, 2035-12-31]
  price: [9000, 0, 1, 99999999, 100000000]
  status: [confirmed, cancelled]
nonsense:
  code: [null]
  room: [null, 999]
  guest: [null, 999]
  from: [null]
  to: [null, 2025-06-30]
  price: [null, -1]
  status: [null, pending, Confirmed, unconfirmed]
# What to say when a constraint of the reference refuses a statement, and the submission doesn't.
rules:
  one_code: Two bookings can't have the same code.
  real_room: Every booking needs a room that exists.
  real_guest: Every booking needs a guest who exists.
  one_night: A stay lasts at least one night.
  no_negative_price: A price can't be negative.
  known_status: A booking is either confirmed or cancelled.
  no_overlap: Two confirmed bookings can't have the same room for the same night.
hints:
  - Write one constraint for each rule. A `CHECK` lets NULL through, so add `NOT NULL`, too.
  - Two stays can clash without having the same dates, so a plain `UNIQUE` isn't enough.
  - "`daterange(check_in, check_out)` includes its start and excludes its end."
  - An `EXCLUDE` constraint can have a `WHERE`, so that cancelled bookings don't block the room.
