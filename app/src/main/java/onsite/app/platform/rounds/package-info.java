/// The event-sourced state of mock rounds, and the debrief that all interviews share.
///
/// In: a round's plan and events ([MockEvent], stored by [MockEventLog]). Out: its state and its timings
/// ([RoundReplay]), and the evidence that `onsite.coach.mock` scores ([RoundScorer]). The drawn questions are stored,
/// too, so a mock interview stays the same when the content changes. Corrupt events are skipped, so a round can always
/// be shown.
///
/// A [RoundRule] says which evidence counts. [CodingEvidenceCollector] and [EditorEvidenceCollector] collect it from
/// the round's submissions ([RoundSubmissions]), and from its timer and hints ([RoundTimeline]).
///
/// [RoundResults] stores a finished round's result, so that new rules don't change it. [UnfinishedMocks] lists the
/// rounds and loops that can be picked up again.
///
/// An exercise that declares [TimedStages] gets points for each stage. [TimedStagesAttempt] finds the evidence in its
/// submissions.
///
/// After any interview, `guess.jte` asks the candidate to guess the result ([VoteGuessView]), and `debrief.jte` shows
/// the measurements ([DebriefView]). Its slots take the things to work on (`advice`), the next step (`next`), a picture
/// of the weakest moment (`moment`), and details, each in a `fold.jte` (`more`).
/// `findings.jte` shows what a reader made of
/// the candidate's words ([ReadingView]), and `compared.jte` puts them beside a strong answer.
@NullMarked
package onsite.app.platform.rounds;

import org.jspecify.annotations.NullMarked;
