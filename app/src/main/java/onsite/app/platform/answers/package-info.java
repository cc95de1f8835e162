/// The candidate's words, as any feature hands them to a reader, and the page that shows what came of them.
///
/// A [Subject] is a round, a story or another text. `onsite.app.interview.feedback` gets its debrief. `slot.jte` and
/// `bar.jte` mark where a page offers the microphone.
///
/// `debrief.jte` is the page after any interview ([DebriefView]), around a round's [DebriefParts]. Its slots take the
/// next step (`next`), a picture of the weakest moment (`moment`), and details, each in a `fold.jte` (`more`).
/// `compared.jte` puts the candidate's words beside a strong answer, and `feedback.jte` links a text to its debrief
/// ([FeedbackLink]). Only a practice negotiation uses `guess.jte` ([VoteGuessView]).
///
/// [QuestionStoriesView] shows the candidate's stories beside a question, and [StoryFeedbackView] what a story lacks.
@NullMarked
package onsite.app.platform.answers;

import org.jspecify.annotations.NullMarked;
