/// The vocabulary of timed sessions, such as design interviews. A session is event-sourced: each type replays its
/// [TimedEvent] events into a [SessionState], which has a [SessionResult] once it's over.
@NullMarked
package onsite.coach.session;

import org.jspecify.annotations.NullMarked;
