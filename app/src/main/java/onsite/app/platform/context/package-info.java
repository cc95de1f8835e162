/// The context that every feature receives, and the interface that it implements. [AppContext] holds the shared
/// services, and [UserContext] one user's state: journal, practice history and results. A [Feature] registers one
/// exercise type with the rest of Onsite.
///
/// A routes class is created once and serves all users. So it keeps the app context, gets the user context from it for
/// each request ([AppContext#withUser]), and passes that on. It never stores per-user state; anything expensive to
/// build per request goes in a [PerPersonCache].
///
/// In a mock round, a feature shows the interviewer its `Workspace`, and its page is `room.jte` with a [RoundPanel]. A
/// [SubjectSource] finds the texts that it offers to a reader.
///
/// Most exercise types don't implement [Feature] themselves: see `onsite.app.platform.lifecycle`.
@NullMarked
package onsite.app.platform.context;

import org.jspecify.annotations.NullMarked;
