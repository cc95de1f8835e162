/// System design interviews: the candidate asks questions, estimates, draws a design, makes predictions, and sees it
/// simulated. Also the standalone simulator: [SimulatorRoutes] and `onsite design simulate`.
///
/// [DesignInterviewActions] stores the candidate's actions, and [DesignMessageMatcher] interprets their messages. All
/// page state is derived from those by [onsite.design.DesignSession]. Each interview counts as a mock round:
/// [onsite.app.rounds.MockRoundLinker] gets its result.
@NullMarked
package onsite.app.systemdesign;

import org.jspecify.annotations.NullMarked;
