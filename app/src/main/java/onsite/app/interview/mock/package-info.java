/// What all pages of a mock interview share: a person's rounds and loops, and the exercises that they ask.
///
/// [MockContext] has the services of the server, and [MockUserContext] those of one candidate. [MockSessionService]
/// starts rounds, and stores their events. [RoundExercisePicker] draws the exercises. [CandidateWork] has the current
/// draft judged, through [DraftJudge]. [AssessmentCloser] ends an online assessment when its time is over.
///
/// The pages are in the neighboring packages `room`, `debrief`, `loops` and `friend`, and `conversation` has a round's
/// lines. `onsite.app.platform.rounds` computes a round's state and result from its events.
@NullMarked
package onsite.app.interview.mock;

import org.jspecify.annotations.NullMarked;
