/// Text and JSON formatting, shared by pages, commands and the API.
///
/// In: engine results, such as a [onsite.exercise.Judgement]. Out: sentences about complexity ([ComplexityDescriber]),
/// human-readable numbers, and the JSON of a judgement ([JudgementJson]) or of any other record ([RecordJson]). [Json]
/// holds the shared mapper. Doesn't depend on HTTP, SQL or the terminal.
@NullMarked
package onsite.app.platform.text;

import org.jspecify.annotations.NullMarked;
