/// The pages of mock interviews: a timed round, the interviewer's window, and the debrief.
///
/// In: the candidate's and the interviewer's actions ([RoundActionRoutes]), and the candidate's code as it's typed
/// ([RoomPresenceRegistry] sends it to the interviewer's window over a WebSocket). Out: stored events, and pages.
/// [InterviewerTurn] gets the interviewer's reply, and stores it. The rules are in `onsite.interviewer`: [Situations]
/// describes the round to them, and [CandidateWork] has the current draft judged.
/// [RoundPanels] puts the clock and the conversation on an exercise's own page.
/// [TranscriptKeeper] loads an [InterviewConversation] from the [MessageLines] and the stored lines of the
/// [RoundNarration]. [RoundExerciseAnswer] prepares it for a reader, and
/// [RoundDebrief] describes the result.
///
/// A friend can conduct a round through a link ([InvitePages], [SharedRoundPages]; see `docs/mock-interviews.md`).
/// [SharedRoundAccess] controls access, [SharedRoundViewBuilder] decides what each side sees, and [SharedRoundActions]
/// stores the same events as any round. [SharedRoundSocket] relays both sides' edits. [RoomEventRelay] syncs rooms
/// across several servers, and [LocalNetworkSharing] exposes one round of a single-user server to a friend.
///
/// A language model only sees what [Situations] builds. [InterviewSnapshot] is for an app that holds the interview.
///
/// `onsite.app.platform.rounds` computes a round's state and result from its events. `onsite.coach.mock` picks the
/// exercises, scores a round, and makes the hiring decision.
@NullMarked
package onsite.app.interview.mock;

import org.jspecify.annotations.NullMarked;
