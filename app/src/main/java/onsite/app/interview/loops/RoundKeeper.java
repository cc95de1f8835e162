package onsite.app.interview.loops;

import java.util.List;
import onsite.app.interview.conversation.TranscriptKeeper;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.mock.MockSessionService;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.rounds.InterviewLoopState;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.PersonId;

/// Stores what no page has asked for yet: the measurements and lines of a person's rounds, and the decisions of
/// their finished loops.
public record RoundKeeper(MockContext mocks, PersonId person) {
    public void keepAll() {
        MockSessionService sessions = mocks.sessions().of(person);
        List<RoundState> rounds = sessions.all();
        rounds.forEach(sessions.results()::keep);
        for (InterviewLoopState loop : sessions.loops(Integer.MAX_VALUE)) {
            List<RoundState> ended =
                    sessions.rounds(loop).stream().filter(RoundState::ended).toList();
            if (ended.size() == loop.loop().rounds().size()) {
                new FinishedLoop(mock(), loop, ended).keep();
            }
        }
        rounds.stream()
                .filter(round -> !round.plan().shared() && !round.plan().isAssessment())
                .forEach(this::keepLines);
    }

    private void keepLines(RoundState round) {
        MockUserContext mock = mock();
        for (RoundExerciseState item : round.items()) {
            if (round.ended() || item.index() <= round.item()) {
                new TranscriptKeeper(mock, round, item).saveIfNew();
            }
        }
    }

    /// Unlike [MockContext#user], this loads no model.
    private MockUserContext mock() {
        return new MockUserContext(
                mocks, mocks.app().user(person), mocks.sessions().of(person));
    }
}
