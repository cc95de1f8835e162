package onsite.coach.session;

import java.time.Instant;

/// An event with its timestamp.
public record TimedEvent<V>(V event, Instant at) {}
