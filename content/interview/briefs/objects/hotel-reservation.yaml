stages:
- approach: Count bookings per room type and night, excluding the checkout day. Check every night before taking any. Assigning specific rooms
    at booking time wrongly turns away guests who would fit.
- approach: Price each night by type and weekday, separately from availability, and add them up. Common mistakes are using the first night's rate
    throughout and charging extra for Sunday instead of Friday.
- approach: Keep calendars in a map by room type, so suites only need a price. Common mistakes are treating suites as king rooms and adding a
    weekend surcharge.
- approach: After a cancellation, try every waiting booking in order. Bookings need their own identity. Common mistakes are stopping at the first
    guest and freeing a room when a waiting guest cancels.
  followUps:
  - question: How would you extend a stay?
    answer: I'd take only the extra nights. Canceling first could give the room to a waiting guest.
  - question: How would you prevent overbooking in a database?
    answer: I'd keep a row per type and night, and lock, check, and update them in date order in one transaction.
