package onsite.app.mock;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.rounds.InterviewLoopState;
import onsite.app.rounds.RoundExerciseState;
import onsite.app.rounds.RoundPlan;
import onsite.app.rounds.RoundState;
import onsite.coach.mock.HiringDecision;
import onsite.coach.mock.LoopDecision;
import onsite.coach.mock.MockLoop.LoopRound;
import onsite.coach.mock.RoundResult;
import onsite.exercise.Judgement;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Round;
import onsite.exercise.text.HumanFormat;

/// Builds the [LoopView] of a loop. A round's result stays hidden until the candidate has guessed it.
record LoopViewBuilder(MockUserContext mock, InterviewLoopState loop, List<RoundState> begun) {
    static LoopViewBuilder of(MockUserContext mock, InterviewLoopState loop) {
        return new LoopViewBuilder(mock, loop, mock.sessions().rounds(loop));
    }

    /// @param site the server's address, such as `http://localhost:8080`
    LoopView view(String site) {
        List<LoopView.Round> rounds = new ArrayList<>();
        List<RoundState> replaced = mock.sessions().replaced(loop);
        boolean turn = true;
        for (LoopRound round : loop.loop().rounds()) {
            Optional<RoundState> state = begun.stream()
                    .filter(r -> r.plan().number() == round.number())
                    .findFirst();
            List<String> tries = tries(round, replaced);
            rounds.add(
                    state.filter(LoopViewBuilder::isDone).isPresent()
                            ? done(round, state.get(), tries)
                            : open(round, state, turn, tries));
            turn = turn && state.filter(LoopViewBuilder::isDone).isPresent();
        }
        return new LoopView(
                loop,
                HumanFormat.minutes(loop.loop().duration().toMinutes()),
                site + "/interviewer/" + loop.link(),
                mock.mocks().live().has(loop.id(), RoomPresenceRegistry.Side.INTERVIEWER),
                state(),
                rounds,
                decision().map(HiringDecision::reasons).orElse(List.of()),
                turn ? "" : friend(),
                turn ? mock.user().next().now() : Optional.empty(),
                begun.stream()
                        .filter(LoopViewBuilder::isDone)
                        .flatMap(round -> mock.stories().without(round).stream())
                        .distinct()
                        .toList(),
                mock.app()
                        .interview()
                        .company(loop.loop().company())
                        .map(Company::tips)
                        .orElse(List.of()));
    }

    /// Which rounds need a friend; empty if none does.
    private String friend() {
        String talks = loop.loop().rounds().stream()
                .filter(round -> RoundPlan.of(loop.id(), round).isMostlyTalk())
                .map(LoopRound::title)
                .collect(Collectors.joining(", "));
        return talks.isEmpty()
                ? ""
                : "Onsite can't grade a conversation. For a hiring decision, a friend has to interview you in "
                        + talks
                        + ".";
    }

    /// A line about the earlier tries of a round, if it had any.
    private List<String> tries(LoopRound round, List<RoundState> replaced) {
        List<RoundState> earlier = replaced.stream()
                .filter(each -> each.plan().number() == round.number())
                .toList();
        if (earlier.isEmpty()) {
            return List.of();
        }
        String count = earlier.size() == 1 ? "Second try" : "Try " + (earlier.size() + 1);
        return List.of(count + ". Last time: "
                + String.join(
                        " ", RoundDebriefBuilder.of(mock, earlier.getLast()).headline()));
    }

    private static boolean isDone(RoundState round) {
        return round.ended() && round.isRevealed();
    }

    /// Whether any rounds remain.
    boolean isOpen() {
        return begun.stream().filter(RoundState::ended).count()
                < loop.loop().rounds().size();
    }

    /// A loop's status, in a few words.
    String state() {
        long over = begun.stream().filter(RoundState::ended).count();
        int all = loop.loop().rounds().size();
        return decision()
                .map(decision -> decision.outcome().label())
                .orElse(
                        begun.isEmpty()
                                ? "Not started"
                                : over == all ? "All rounds done" : "Round " + (over + 1) + " of " + all);
    }

    /// The label of the round's phase; empty if it equals the round's name.
    static String phase(Round round) {
        String phase = round.phase().label();
        return phase.equals(round.name()) ? "" : phase;
    }

    private Optional<HiringDecision> decision() {
        if (begun.stream().filter(LoopViewBuilder::isDone).count()
                < loop.loop().rounds().size()) {
            return Optional.empty();
        }
        var results = new LinkedHashMap<LoopRound, RoundResult>();
        begun.forEach(round -> results.put(
                loop.loop().rounds().get(round.plan().number() - 1),
                mock.sessions().result(round)));
        return Optional.of(LoopDecision.of(results));
    }

    private static LoopView.Round open(LoopRound round, Optional<RoundState> state, boolean turn, List<String> tries) {
        List<String> lines = new ArrayList<>(round.gaps());
        lines.addAll(tries);
        if (round.exercises().size() > 1) {
            lines.addFirst(HumanFormat.count(round.exercises().size(), "question"));
        }
        boolean ended = state.filter(RoundState::ended).isPresent();
        return new LoopView.Round(
                round.number(),
                state.map(RoundState::address).orElse(""),
                turn ? "circle-dot" : "circle",
                round.round().name(),
                round.round().minutes(),
                lines,
                state.map(RoundState::status).orElse(round.round().minutes() + " min"),
                !turn ? "" : state.isEmpty() ? "Start" : ended ? "See how it went" : "Continue",
                false,
                false);
    }

    private LoopView.Round done(LoopRound round, RoundState state, List<String> tries) {
        RoundResult result = mock.sessions().result(state);
        List<String> lines = new ArrayList<>();
        if (result.why().isEmpty() && (result.scores().size() == 1 || !result.counts())) {
            lines.add(String.join(" ", new RoundDebriefBuilder(mock, state, result).headline()));
        }
        if (!result.why().isEmpty()) {
            lines.add(result.why());
        }
        state.items().forEach(item -> verdict(item).ifPresent(lines::add));
        if (!state.remark().isEmpty()) {
            lines.add("Your interviewer: “" + state.remark() + "”");
        }
        lines.addAll(tries);
        return new LoopView.Round(
                round.number(),
                state.address(),
                result.vote()
                        .map(vote -> vote.isForHiring() ? "circle-check" : "circle-x")
                        .orElse("circle-dashed"),
                round.round().name(),
                round.round().minutes(),
                lines,
                result.counts() ? result.words() : "Doesn't count",
                "",
                result.vote().isEmpty(),
                result.vote().filter(Grade::isForHiring).isPresent());
    }

    private Optional<String> verdict(RoundExerciseState item) {
        return item.submissions().reversed().stream()
                .flatMap(sent -> mock.sessions().scores().judgement(sent.id()).stream())
                .findFirst()
                .map(Judgement::label)
                .or(() -> Optional.of("Not submitted").filter(_ -> item.isProblem()))
                .map(label -> mock.name(item) + ": " + label);
    }
}
