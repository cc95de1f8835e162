/// What the interviewer and the tutor ask a language model, and what the interviewer asks without one. Grading is in
/// `onsite.debrief`.
///
/// [TurnRequest] lets a model choose prepared facts and speak for itself, [TutorRequest] makes it a tutor, and
/// The prompts are resources.
///
/// Without a model, [Prober] picks the next question from the [Rubric] for that [AnswerType], and [StoryCues] guesses
/// what a story has covered. [Retelling] detects a story that's told again.
@NullMarked
package onsite.rubrics;

import org.jspecify.annotations.NullMarked;
