/// The conversation of a mock round: takes the interviewer's turns, stores them, and loads the lines.
///
/// In: a message, or a pause. Out: stored events. [InterviewerTurn] runs `onsite.interviewer`, which has the rules.
/// [Situations] describes the round to it, and builds all that a language model sees.
///
/// [TranscriptKeeper] loads an [InterviewConversation] from the [MessageLines] and the stored lines of the
/// [RoundNarration].
@NullMarked
package onsite.app.interview.conversation;

import org.jspecify.annotations.NullMarked;
