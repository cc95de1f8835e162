package onsite.app.interview.loops;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.rounds.InterviewLoopState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.KeptDecision;
import onsite.app.platform.store.KeptRound;
import onsite.app.platform.store.ResultStore;
import onsite.coach.mock.HiringDecision;
import onsite.coach.mock.LoopDecision;
import onsite.coach.mock.MockLoop.LoopRound;
import onsite.coach.mock.RoundResult;

/// A loop whose rounds have all ended. Its decision is stored once their results are final.
///
/// @param rounds in order
record FinishedLoop(MockUserContext mock, InterviewLoopState loop, List<RoundState> rounds) {

    HiringDecision decision() {
        HiringDecision decision = keep().orElseGet(() ->
                decide(rounds.stream().map(mock.sessions()::result).toList()));
        return new RepeatedStories(mock, rounds).withQuotes(decision);
    }

    /// Stores the decision if it's due.
    ///
    /// @return empty if it isn't final yet
    Optional<HiringDecision> keep() {
        List<KeptDecision.Round> basis = new ArrayList<>();
        List<RoundResult> results = new ArrayList<>();
        for (RoundState round : rounds) {
            Optional<KeptRound> found = mock.sessions().results().keep(round);
            if (found.isEmpty()) {
                return Optional.empty();
            }
            KeptRound kept = found.get();
            basis.add(new KeptDecision.Round(
                    round.id().text(), kept.work(), kept.words(), kept.result().vote()));
            results.add(kept.result());
        }
        ResultStore<KeptDecision> store = mock.user().journal().loopDecisions();
        String id = loop.id().text();
        Predicate<KeptDecision> applies = each -> each.rounds().equals(basis);
        Optional<KeptDecision> stored = store.all(id).stream().filter(applies).findFirst();
        if (stored.isPresent()) {
            return stored.map(KeptDecision::decision);
        }
        var decided = new KeptDecision(basis, decide(results));
        return Optional.of(store.keep(id, decided, applies, mock.app().now()).decision());
    }

    private HiringDecision decide(List<RoundResult> results) {
        var byRound = new LinkedHashMap<LoopRound, RoundResult>();
        for (int i = 0; i < results.size(); i++) {
            byRound.put(loop.loop().rounds().get(i), results.get(i));
        }
        return new RepeatedStories(mock, rounds).applyTo(LoopDecision.of(byRound));
    }
}
