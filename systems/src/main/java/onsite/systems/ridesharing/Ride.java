package onsite.systems.ridesharing;

import java.math.BigDecimal;

/// A ride that a driver is on, or was.
///
/// @param etaSeconds how long the rider waits for the driver
record Ride(String id, String rider, String driver, long etaSeconds, BigDecimal price, boolean completed) {}
