/// System design interviews: the candidate asks questions, estimates, draws a design, makes predictions, and sees it
/// simulated. Also the standalone simulator: [SimulatorRoutes] and `onsite design simulate`.
///
/// [InterviewActions] stores the candidate's actions, and [Understood] interprets their messages. All page state is
/// derived from those by [onsite.design.Interviewing]. Each interview counts as a mock round:
/// [onsite.app.rounds.OwnRooms] gets its result.
@NullMarked
package onsite.app.systemdesign;

import org.jspecify.annotations.NullMarked;
