/// The pages of mock interviews: a timed round, the interviewer's window, and the debrief.
///
/// In: what the candidate and the interviewer do ([SessionActions]), and the candidate's code while
/// it's typed ([LiveRooms] sends it to the interviewer's window over a WebSocket). Out: events in
/// the store, and pages. [Conversation] and [Reactions] decide what the interviewer says, and
/// [RoundDebriefs] puts the result into words.
///
/// A friend holds a round through a link ([InvitePages], [SharedPages]; see `docs/mock-interviews.md`).
/// [SharedRounds] decides who gets in, [SharedViews] what each side sees, and [SharedActions]
/// stores the same events as any round. [SharedLine] carries what both type. [OtherServers]
/// connects the rooms of several servers, and [LocalNetwork] opens one round of a personal Onsite
/// to a friend.
///
/// [ModelTurns] adds what the candidate's own language model says.
///
/// `onsite.app.rounds` computes the state and the result of a round from its events.
/// `onsite.coach.mock` draws the exercises, has the table of points, and decides who gets hired.
@NullMarked
package onsite.app.mock;

import org.jspecify.annotations.NullMarked;
