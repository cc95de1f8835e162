/// The candidate's page of a running mock round.
///
/// In: the candidate's actions ([RoundActionRoutes]), messages ([CandidateMessageRoutes]) and code
/// ([RoundCodeRoutes]). Out: stored events, and pages ([InterviewPages]).
///
/// [RoundPanels] puts the clock and the conversation on an exercise's own page. [InterviewSnapshot] describes the round
/// to an app that holds the interview.
@NullMarked
package onsite.app.interview.room;

import org.jspecify.annotations.NullMarked;
