/// Timed sessions: design interviews, code reviews and assisted rounds.
///
/// In: a [SessionType], which replays events, renders its pages, and turns forms into events. Out: routes.
///
/// - [SessionRunner] serves the start page, the room and the debrief, and links the session to a mock round.
/// - [SessionStore] appends events and ignores double clicks. When a session ends, it stores the last event, the mock
///   round's result and the rating in one transaction. Commands use it without a server. A type's
///   [SessionStore.Drafts] count as its last events, and are stored with the next one. Its [SessionStore.Narration] is
///   stored as it's said.
/// - [SessionEventLog] stores its events, which are the records of a sealed interface.
///
/// Slow work, such as a simulation, happens in a form's handler, and its result becomes an event.
@NullMarked
package onsite.app.platform.session;

import org.jspecify.annotations.NullMarked;
