package onsite.app.platform.store;

import java.time.Instant;

/// The current state of a journal entry.
///
/// @param body the latest value
/// @param removed whether it was removed since
/// @param addedAt when it was first written
/// @param at when it last changed
public record JournalEntry<T>(String id, T body, boolean removed, Instant addedAt, Instant at) {}
