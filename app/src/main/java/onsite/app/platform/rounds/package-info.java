/// The event-sourced state of mock rounds, and the debrief that all interviews share.
///
/// In: a round's plan and events ([MockEvent], stored by [MockEventLog]). Out: its state and its timings
/// ([RoundReplay]), and the evidence that `onsite.coach.mock` measures ([RoundScorer]). The drawn questions are
/// stored, too, so a mock interview stays the same when the content changes. Corrupt events are skipped, so a round can
/// always be shown.
///
/// A [RoundRule] says which evidence counts. [CodingEvidenceCollector] and [EditorEvidenceCollector] collect it from
/// the round's submissions ([RoundSubmissions]), and from its timer and hints ([RoundTimeline]).
///
/// [RoundResults] stores a finished round's [KeptMeasurement], so that new rules don't change it. [DebriefStore] has
/// the debriefs and the conversations with the coach. [UnfinishedMocks] lists the rounds and loops that can be resumed.
///
/// An exercise that declares [TimedStages] gets points for each stage. [TimedStagesAttempt] finds the evidence in its
/// submissions.
///
/// `debrief.jte` is the page after any interview ([DebriefView]). Its slots take the next step (`next`), a picture of
/// the weakest moment (`moment`), and details, each in a `fold.jte` (`more`). `compared.jte` puts the candidate's words
/// beside a strong answer, and `feedback.jte` links a story or another text to its debrief ([FeedbackLink]).
/// Only a practice negotiation uses `guess.jte` ([VoteGuessView]).
@NullMarked
package onsite.app.platform.rounds;

import org.jspecify.annotations.NullMarked;
