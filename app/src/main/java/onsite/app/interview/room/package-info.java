/// Holds a running mock round of any kind. Start with [RoundRunner].
///
/// In: the candidate's actions ([RoundActionRoutes]), messages ([CandidateMessageRoutes]) and code ([RoundCodeRoutes]).
/// Out: stored events, and pages ([InterviewPages]).
///
/// [ModelTurns] takes a model's turns in the background. Unless the exercise's workspace stores the conversation, it's
/// an [ExerciseConversation], with an [ExerciseBriefing] and the [ExerciseTools].
///
/// [RoundPanels] puts the clock and the conversation on an exercise's own page. [InterviewSnapshot] describes the round
/// to an app that holds the interview.
@NullMarked
package onsite.app.interview.room;

import org.jspecify.annotations.NullMarked;
