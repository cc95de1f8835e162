/// Takes the interviewer's turns, in every format of round.
///
/// In: the [Transcript] so far, and the candidate's message. Out: a [TurnResult], with the [Reply] and the [Hearing]
/// of the message. Start reading at [TurnLoop].
///
/// - [TurnLoop] waits for speech to end, asks a language model, and falls back on the rules. It has the [SmallTalk],
///   the [HintOffers] and the clock, which all formats share. An [InterviewPolicy] supplies the rest.
/// - [WorkPolicy] is for rounds in which the candidate builds something. [BuiltInInterviewer] has its rules, with
///   [PlanDiscussion] and [WorkDiscussion], and [ModelInterviewer] briefs its model. Requirements come only from the
///   [Brief]. [ComplexityGoal] reads a [ComplexityClaim] as a growth in the tests' n.
/// - A plan, a complexity or a dry run becomes an [Observation] with its [Evidence]. [WorkMessage] and [DryRunReader]
///   propose them by rule, [ModelObservations] checks a model's, and [Observations] has those so far.
/// - [QuestionPolicy] is for questions that are answered in words, and [QuestionProber] follows up on them.
/// - The policy for designs is in `onsite.systemdesign`.
/// - [Narrator] has the words for what isn't a message, such as a verdict.
/// - [CountedHelp] says which replies cost like a hint.
///
/// The rules recognize a [DialogueAct] by the candidate's wording. They can't read an idea, so they never call one
/// right. They know their own earlier lines by [Move] and [Topic], and never by their words.
///
/// Knows nothing about HTTP, storage or the sandbox.
@NullMarked
package onsite.interviewer;

import org.jspecify.annotations.NullMarked;
