/// The conversation of a mock round, as lines to show.
///
/// In: a round's stored events. Out: an [InterviewConversation], which [TranscriptKeeper] loads from the
/// [MessageLines] and the stored lines of the [RoundNarration].
@NullMarked
package onsite.app.interview.conversation;

import org.jspecify.annotations.NullMarked;
