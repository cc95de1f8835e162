package onsite.coach.session;

import java.time.Instant;

/// An event with its timestamp.
public record Timed<V>(V event, Instant at) {}
