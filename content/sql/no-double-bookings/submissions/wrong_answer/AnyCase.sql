-- 'Confirmed' passes the check, and escapes the exclusion.
CREATE TABLE bookings (
  code        text NOT NULL,
  room_id     int  NOT NULL,
  guest_id    int  NOT NULL,
  check_in    date NOT NULL,
  check_out   date NOT NULL,
  price_cents int  NOT NULL,
  status      text NOT NULL,
  CONSTRAINT one_code UNIQUE (code),
  CONSTRAINT real_room FOREIGN KEY (room_id) REFERENCES rooms,
  CONSTRAINT real_guest FOREIGN KEY (guest_id) REFERENCES guests,
  CONSTRAINT one_night CHECK (check_in < check_out),
  CONSTRAINT no_negative_price CHECK (price_cents >= 0),
  CONSTRAINT known_status CHECK (lower(status) IN ('confirmed', 'cancelled')),
  CONSTRAINT no_overlap EXCLUDE USING gist (room_id WITH =, daterange(check_in, check_out) WITH &&) WHERE (status = 'confirmed')
);
