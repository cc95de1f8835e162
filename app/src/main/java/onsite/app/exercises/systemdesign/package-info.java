/// System design interviews: the candidate asks questions, estimates, draws a design, makes predictions, and sees it
/// simulated. Also the standalone simulator: [SimulatorRoutes] and `onsite design simulate`.
///
/// [DesignInterviewActions] stores what the candidate does, and [DesignDrafts] adds what they've drawn and written
/// since. The round's runner holds the interview: it sees a [DesignWorkspace], stores what's said through the
/// [DesignConversation], and gives a model the [InterviewerTools]. [DesignTrials] runs the simulations that the
/// candidate starts. All page state is derived from the events by [onsite.systemdesign.session.DesignSession].
///
/// Each interview counts as a mock round: [onsite.app.platform.rounds.MockRoundLinker] gets its measurements, and
/// [DesignWorkspace] gives its lines to a reader, who grades it. [SimulatorTool] lets the coach simulate it.
/// [DesignRoomText] describes the room for an app that holds the interview.
///
/// [PastedDesignPages] takes the questions that candidates bring, and [FactProposals] gets their facts from a model.
/// They run in the same room, without the simulator, and end in an [UnsimulatedDebrief].
@NullMarked
package onsite.app.exercises.systemdesign;

import org.jspecify.annotations.NullMarked;
