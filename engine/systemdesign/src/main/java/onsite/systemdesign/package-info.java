/// System design interviews. An interview is event-sourced: [DesignSession] replays its [DesignEvent]s, and the
/// [DesignInterviewer] replies to them.
///
/// - [ScaleRandomizer] randomizes each interview's numbers, and [ReferenceDesign] sizes the reference design for them.
/// - [UnitCalculator] and [CalculationStep] parse estimates, and [EstimateGrader] grades them.
///   [UncalculatedEstimateDetector] tells calculations from guesses, and [RequiredEstimates] says which ones must
///   precede a design.
/// - [EstimateReading] turns reasoning in words into formulas: [SpokenMath] rewrites the words, and
///   [EstimateReasoning] links each [NumberMention] to its sources as a [Figure], by signs or an [ImpliedStep].
///   [EstimateChoice] picks the answer, and [EstimateCompletion] finishes a last product.
///   [EstimateListener] finds estimates in the conversation.
/// - [DiagramEditor] and [PartSettings] edit a design, and [PartType] picks a kind from a name. [DiagramLayout]
///   has the positions, which never count, and [DrawingAnnotations] the words on the drawing, which do.
///   [DiagramCopier] pastes parts, and a [ClientArrow] starts or ends at the clients.
/// - [CandidateDesign] reads its arrows by the [DrawingConventions], and applies the
///   interview's load and [StandardComponents]. [RequestPathCheck] checks each [RequestPathRequirement].
/// - [DesignSimulator] simulates it, with and without an [InjectedFault]. [RunSize] picks a slice of a large load,
///   and [SimulationRemarks] says what was assumed.
/// - [DesignScorecard] holds the score: [DesignGrader] decides whether the design works, and [MeasurementScorer] awards
///   the points.
/// - [DesignDiscussion] tracks what each message was about, and picks follow-up questions. [DesignTurns] lets a
///   language model choose them, and [DesignAnswers] collects the words for a reader, with the [DesignNotes].
/// - An [Invariant] is what must never happen. A [DrawingRule] finds risks to it, and the reader gets a
///   [DrawingDescription].
/// - [FaultWording] names the parts that a fault hits.
/// - [DesignPolicy] is this subject's part of the [onsite.interviewer.TurnLoop]. [DesignMessage] interprets a message,
///   and [DesignReplies] answers it by rule, with a [DrawingCheck] and [DesignHints]. [DesignTranscript] has the
///   lines, and counts their help.
///
/// [DesignInterviewCatalog] loads the questions from `content/designs`. Knows nothing about HTTP, SQL or users.
@NullMarked
package onsite.systemdesign;

import org.jspecify.annotations.NullMarked;
