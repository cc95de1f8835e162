CREATE TABLE bookings (
  code        text,
  room_id     int,
  guest_id    int,
  check_in    date,
  check_out   date,
  price_cents int,
  status      text
);
