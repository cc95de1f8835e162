package onsite.app.interview.loops;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.app.interview.debrief.RoundDebrief;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.rounds.InterviewLoopState;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.coach.mock.HiringDecision;
import onsite.coach.mock.MockLoop.LoopRound;
import onsite.coach.mock.RoundResult;
import onsite.exercise.Judgement;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Question;
import onsite.exercise.text.HumanFormat;

/// The view model of a mock interview loop.
///
/// @param begun the rounds that have started, in order
public record LoopView(MockUserContext mock, InterviewLoopState loop, List<RoundState> begun) {

    /// @param address its page's URL; empty until it starts
    /// @param lines its contents, or how it went
    /// @param state such as `45 min`, `Paused` or `Yes`
    /// @param action its button's label; empty unless it's the current round
    /// @param again whether it has no vote, and can be repeated
    public record Round(
            int number,
            String address,
            String icon,
            String name,
            int minutes,
            List<String> lines,
            String state,
            String action,
            boolean again,
            boolean passed) {
        public boolean next() {
            return !action.isEmpty();
        }
    }

    static LoopView of(MockUserContext mock, InterviewLoopState loop) {
        return new LoopView(mock, loop, mock.sessions().rounds(loop));
    }

    public List<Round> rounds() {
        List<Round> rounds = new ArrayList<>();
        List<RoundState> replaced = mock.sessions().replaced(loop);
        boolean turn = true;
        for (LoopRound round : loop.loop().rounds()) {
            Optional<RoundState> state = begun.stream()
                    .filter(r -> r.plan().number() == round.number())
                    .findFirst();
            List<String> tries = tries(round, replaced);
            rounds.add(
                    state.filter(RoundState::ended).isPresent()
                            ? done(round, state.get(), tries)
                            : open(round, state, turn, tries));
            turn = turn && state.filter(RoundState::ended).isPresent();
        }
        return rounds;
    }

    public String length() {
        return HumanFormat.minutes(loop.loop().duration().toMinutes());
    }

    /// The reasons for the decision; empty until then.
    public List<String> reasons() {
        List<String> reasons =
                new ArrayList<>(decision().map(HiringDecision::reasons).orElse(List.of()));
        List<String> practice = practiceRounds();
        if (!reasons.isEmpty() && !practice.isEmpty()) {
            reasons.add((practice.size() == 1
                            ? "Round %s was only practice. Its debrief says why."
                            : "Rounds %s were only practice. Their debriefs say why.")
                    .formatted(HumanFormat.list(practice)));
        }
        return reasons;
    }

    /// What the decision rests on; empty until then.
    public List<String> caveats() {
        return isOver() ? new FinishedLoop(mock, loop, begun).caveats() : List.of();
    }

    /// The first tries that were repeated, but still count for the decision.
    public List<RoundState> firstTries() {
        Map<Integer, RoundState> first = new TreeMap<>();
        mock.sessions()
                .replaced(loop)
                .forEach(round -> first.putIfAbsent(round.plan().number(), round));
        return List.copyOf(first.values());
    }

    private List<String> practiceRounds() {
        return begun.stream()
                .filter(round ->
                        round.ended() && mock.sessions().firstSight().of(round).isPractice())
                .map(round -> String.valueOf(round.plan().number()))
                .toList();
    }

    /// Its [#state], for a list that has no room for the reasons.
    String summary() {
        return isOver() && !practiceRounds().isEmpty() ? state() + " (partly practice)" : state();
    }

    /// The questions that none of the candidate's stories fits.
    public List<Question> withoutStory() {
        return begun.stream()
                .filter(RoundState::ended)
                .flatMap(round -> mock.stories().without(round).stream())
                .distinct()
                .toList();
    }

    public List<String> tips() {
        return mock.user()
                .interviews()
                .company(loop.loop().company())
                .map(Company::tips)
                .orElse(List.of());
    }

    private boolean isOver() {
        return begun.stream().filter(RoundState::ended).count()
                >= loop.loop().rounds().size();
    }

    /// Whether any round has an interviewer.
    public boolean hasInterviewer() {
        return loop.loop().rounds().stream().anyMatch(each -> !each.round().isAssessment());
    }

    /// A note that rounds need a reader; empty if none does, or once it's over.
    public String friend() {
        boolean words = loop.loop().rounds().stream()
                .anyMatch(round -> RoundPlan.of(loop.id(), round).needsReader());
        return !words || isOver()
                ? ""
                : "Onsite can't grade your words by itself. For a decision, have each round graded by a language model, any chat, or a friend.";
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
                + String.join(" ", RoundDebrief.of(mock, earlier.getLast()).headline()));
    }

    /// A loop's status, in a few words.
    public String state() {
        long over = begun.stream().filter(RoundState::ended).count();
        int all = loop.loop().rounds().size();
        return decision()
                .map(HiringDecision::outcome)
                .map(outcome -> loop.loop().hasOnsite() ? outcome.label() : outcome.labelBeforeOnsite())
                .orElse(
                        begun.isEmpty()
                                ? "Not started"
                                : over == all ? "All rounds done" : "Round " + (over + 1) + " of " + all);
    }

    private Optional<HiringDecision> decision() {
        if (!isOver()) {
            return Optional.empty();
        }
        return Optional.of(new FinishedLoop(mock, loop, begun).decision());
    }

    private static Round open(LoopRound round, Optional<RoundState> state, boolean turn, List<String> tries) {
        List<String> lines = new ArrayList<>(round.gaps());
        lines.addAll(tries);
        if (round.exercises().size() > 1) {
            lines.addFirst(HumanFormat.count(round.exercises().size(), "question"));
        }

        return new Round(
                round.number(),
                state.map(RoundState::address).orElse(""),
                turn ? "circle-dot" : "circle",
                round.round().name(),
                round.round().minutes(),
                lines,
                state.map(RoundState::status).orElse(round.round().minutes() + " min"),
                !turn ? "" : state.isEmpty() ? "Start" : "Continue",
                false,
                false);
    }

    private Round done(LoopRound round, RoundState state, List<String> tries) {
        RoundResult result = mock.sessions().result(state);
        List<String> lines = new ArrayList<>();
        if (!result.measured().headline().isEmpty()) {
            lines.add(String.join(" ", result.measured().headline()));
        }
        // An assessment counts the best submission, not the last one.
        state.items().stream()
                .filter(item -> !item.plan().assessed())
                .forEach(item -> verdict(item).ifPresent(lines::add));
        if (!result.counts()) {
            lines.add("There's too little work in it for a grade.");
        }
        result.grader().ifPresent(reader -> lines.add("Graded by " + reader.words() + "."));
        lines.addAll(tries);
        return new Round(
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
                result.canBeRepeated(),
                result.vote().filter(Grade::isForHiring).isPresent());
    }

    private Optional<String> verdict(RoundExerciseState item) {
        return item.submissions().reversed().stream()
                .flatMap(sent -> mock.sessions().scores().judgement(sent.id()).stream())
                .findFirst()
                .map(Judgement::label)
                .or(() -> item.isProblem() ? Optional.of("Not submitted") : Optional.empty())
                .map(label -> mock.name(item) + ": " + label);
    }
}
