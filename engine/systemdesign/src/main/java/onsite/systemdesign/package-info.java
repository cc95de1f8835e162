/// System design interviews, as `content/designs` describes them. Knows nothing about HTTP, SQL or users.
///
/// [DesignInterviewCatalog] loads each [DesignInterview], with its [HiddenRequirement]s, [RequestType]s,
/// [DeepDiveQuestion]s and [Invariant]s. [ScaleRandomizer] randomizes its numbers, [ReferenceDesign] sizes the
/// reference
/// design for them, and [SampleDesignVerifier] checks the samples.
///
/// A question that the candidate brought is a [DesignBrief], whose facts may come from a [FactsProposal]. It becomes
/// an [UnsimulatedInterview].
///
/// An interview goes through these packages:
///
/// - `session` replays its events, and `interviewing` has what a model or a guided round needs to hold it.
/// - `estimates` evaluates the candidate's calculations.
/// - `drawing` edits the board, `imports` brings one in, and `routes` works out what it means.
/// - `faults` simulates the design, and `grading` reports the results.
@NullMarked
package onsite.systemdesign;

import org.jspecify.annotations.NullMarked;
