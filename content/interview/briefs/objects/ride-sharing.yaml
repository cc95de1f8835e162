stages:
- approach: Keep driver locations in starting order, and derive availability from active trips. Scan for the closest free driver. Common mistakes
    let a location report free a busy driver or change the tie order.
- approach: Compute the price at request time, before assigning the driver, and store it with the trip. Common mistakes are counting free drivers
    after assignment and pricing on arrival.
- approach: Separate being free, which sets the price, from having room, which decides matching. Both riders must want to share. A common mistake
    counts a half-full car as free.
- approach: Store the drivers who declined with the trip, and reuse matching without them. Common mistakes are repricing, remembering only the
    last driver, and carrying declines over to a new request.
  followUps:
  - question: How would you match among thousands of drivers?
    answer: I'd index available drivers by map cell and search outward from the rider.
  - question: What if two requests choose the same driver?
    answer: I'd lock the driver and check again. The request that loses tries the next driver.
