/// Turns a candidate's words into a vote, with the help of a reader: a language model or a friend.
///
/// In: [Answer]s, and the reader's replies. Out: requests for the reader, and a [Reading]. A reader never gives a
/// score. It answers the yes-or-no questions of a [Rubric], and backs each yes with a quote. [ReadingRequest] checks
/// the quotes, [Exam] checks the reader, and [Assessment] computes the vote. The rubrics, the prompts and the exam are
/// resources.
///
/// A model can also interview: [TurnRequest] lets it choose prepared facts and speak for itself. Without one, [Prober]
/// decides what the interviewer asks next.
///
/// Refuses a yes whose quote the candidate didn't say, and gives no vote to words that instruct the reader.
@NullMarked
package onsite.rubrics;

import org.jspecify.annotations.NullMarked;
