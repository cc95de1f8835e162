/// The event-sourced state of mock rounds, and their results.
///
/// In: a round's plan and events ([MockEvent], stored by [MockEventLog]). Out: its state and its timings
/// ([RoundReplay]), and the evidence that `onsite.coach.mock` measures ([RoundScorer]). The drawn questions are stored,
/// too, so a mock interview stays the same when the content changes. Corrupt events are skipped, so a round can always
/// be shown.
///
/// A [Measure] says which evidence counts, and most kinds of round use a [StandardMeasure]. [CodingEvidenceCollector]
/// and [EditorEvidenceCollector] collect it from the round's submissions ([RoundSubmissions]), and from its timer and
/// hints ([RoundTimeline]).
///
/// [RoundResults] stores a finished round's [KeptMeasurement], so that new rules don't change it. [DebriefStore] has
/// the debriefs and the conversations with the coach. [UnfinishedMocks] lists the rounds and loops that can be resumed.
///
/// An exercise that declares [TimedStages] gets points for each stage. [TimedStagesAttempt] finds the evidence in its
/// submissions.
///
/// A [Conversation] is what was said about one exercise, wherever that is stored. `lines.jte` shows it.
@NullMarked
package onsite.app.platform.rounds;

import org.jspecify.annotations.NullMarked;
