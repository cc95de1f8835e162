package onsite.app.interview.loops;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.rounds.InterviewLoopState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.ResultStore;
import onsite.coach.mock.HiringDecision;
import onsite.coach.mock.LoopDecision;
import onsite.coach.mock.MockLoop.LoopRound;
import onsite.coach.mock.RoundResult;
import onsite.debrief.Reader;
import onsite.exercise.text.HumanFormat;

/// A loop whose rounds have all ended. Its decision is stored once their results are final.
///
/// The decision uses each round's first try, as readiness does.
///
/// @param rounds the latest tries, in order
record FinishedLoop(MockUserContext mock, InterviewLoopState loop, List<RoundState> rounds) {

    HiringDecision decision() {
        if (storedForLatestTries().isPresent()) {
            return new RepeatedStories(mock, rounds)
                    .withQuotes(storedForLatestTries().get());
        }
        List<RoundState> first = firstTries();
        HiringDecision decision = keep().orElseGet(() ->
                decide(first, first.stream().map(mock.sessions()::result).toList()));
        return new RepeatedStories(mock, first).withQuotes(decision);
    }

    /// Says what the decision rests on, in sentences.
    List<String> caveats() {
        List<RoundState> counted = storedForLatestTries().isPresent() ? rounds : firstTries();
        List<String> caveats = new ArrayList<>();
        about(counted, round -> !rounds.contains(round))
                .ifPresent(which ->
                        caveats.add("The decision uses your first try at " + which + ". Later tries are practice."));
        about(counted, round -> mock.sessions().result(round).isCodeAlone())
                .ifPresent(which ->
                        caveats.add("In " + which + ", only the code was graded. Nobody checked your explanation."));
        about(counted, round -> isGradedBy(round, Reader.Delivery.FRIEND))
                .ifPresent(which -> caveats.add(
                        "In " + which + ", a friend gave the grade. Onsite can't tell who filled in that form."));
        about(counted, round -> isGradedBy(round, Reader.Delivery.CHAT) || isGradedBy(round, Reader.Delivery.MCP))
                .ifPresent(which ->
                        caveats.add("In " + which + ", the grade came from a chat or an app, outside Onsite."));
        return caveats;
    }

    private boolean isGradedBy(RoundState round, Reader.Delivery delivery) {
        return mock.sessions()
                .result(round)
                .grader()
                .filter(reader -> reader.delivery() == delivery)
                .isPresent();
    }

    /// Such as `rounds 1 and 3`; empty if it applies to none.
    private static Optional<String> about(List<RoundState> rounds, Predicate<RoundState> applies) {
        List<String> numbers = rounds.stream()
                .filter(applies)
                .map(round -> String.valueOf(round.plan().number()))
                .toList();
        return numbers.isEmpty()
                ? Optional.empty()
                : Optional.of((numbers.size() == 1 ? "round " : "rounds ") + HumanFormat.list(numbers));
    }

    private List<RoundState> firstTries() {
        List<RoundState> replaced = mock.sessions().replaced(loop);
        return rounds.stream()
                .map(latest -> replaced.stream()
                        .filter(each -> each.plan().number() == latest.plan().number())
                        .findFirst()
                        .orElse(latest))
                .toList();
    }

    /// A decision that was stored for the latest tries stays.
    private Optional<HiringDecision> storedForLatestTries() {
        return loop.replaced().isEmpty()
                ? Optional.empty()
                : kept(rounds).flatMap(results -> stored(basis(rounds, results)));
    }

    /// Stores the decision if it's due.
    ///
    /// @return empty if it isn't final yet
    Optional<HiringDecision> keep() {
        List<RoundState> first = firstTries();
        return kept(first).map(results -> {
            List<KeptDecision.Round> basis = basis(first, results);
            return stored(basis).orElseGet(() -> {
                var decided = new KeptDecision(basis, decide(first, results));
                return store().keep(
                                loop.id().text(),
                                decided,
                                each -> each.rounds().equals(basis),
                                mock.app().now())
                        .decision();
            });
        });
    }

    /// Empty unless all of their measurements are final.
    private Optional<List<RoundResult>> kept(List<RoundState> tries) {
        return tries.stream().allMatch(mock.sessions().results()::keep)
                ? Optional.of(tries.stream().map(mock.sessions()::result).toList())
                : Optional.empty();
    }

    private static List<KeptDecision.Round> basis(List<RoundState> tries, List<RoundResult> results) {
        return IntStream.range(0, tries.size())
                .mapToObj(i -> new KeptDecision.Round(
                        tries.get(i).id().text(),
                        results.get(i).vote(),
                        results.get(i).read().isPresent()))
                .toList();
    }

    private Optional<HiringDecision> stored(List<KeptDecision.Round> basis) {
        return store().all(loop.id().text()).stream()
                .filter(each -> each.rounds().equals(basis))
                .findFirst()
                .map(KeptDecision::decision);
    }

    private ResultStore<KeptDecision> store() {
        return mock.user().journal().results(KeptDecision.KIND);
    }

    private HiringDecision decide(List<RoundState> tries, List<RoundResult> results) {
        var byRound = new LinkedHashMap<LoopRound, RoundResult>();
        for (int i = 0; i < results.size(); i++) {
            byRound.put(loop.loop().rounds().get(i), results.get(i));
        }
        return new RepeatedStories(mock, tries).applyTo(LoopDecision.of(byRound));
    }
}
