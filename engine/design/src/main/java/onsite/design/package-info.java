/// System design interviews. An interview is event-sourced: [Interviewing] replays its [Act]s, and the [Interviewer]
/// replies to them.
///
/// - [ScaleDraw] randomizes each interview's numbers, and [Reference] sizes the reference design for them.
/// - [Calculator] and [Calculation] parse estimates, and [EstimateGrades] grades them. [Workings] tells calculations
///   from guesses, and [Groundwork] says which ones must precede a design.
/// - [DrawnText] edits a design. [Drawing] applies the interviewer's load, speeds and prices, which are the same for
///   everybody, and [Reach] checks each [Need].
/// - [Trial] simulates it, with and without a [Fault].
/// - [Marks] holds the score: [Grading] decides whether the design works, and [MeasuredPoints] awards the points.
///
/// [DesignInterviews] loads the questions from `content/designs`. Knows nothing about HTTP, SQL or users.
@NullMarked
package onsite.design;

import org.jspecify.annotations.NullMarked;
