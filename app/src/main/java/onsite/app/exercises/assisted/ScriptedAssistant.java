package onsite.app.exercises.assisted;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.MethodExplanation;
import onsite.codebase.assisted.ProposedEdit;
import onsite.codebase.assisted.round.AssistedEvent;
import onsite.codebase.assisted.round.AssistedRound;
import onsite.localmodels.models.Embedder;

/// The scripted assistant: picks a reply based on the current state of a round.
record ScriptedAssistant(AssistedRound round) {
    private static final Pattern EXPLAIN =
            Pattern.compile("(?i)^\\W*(?:please )?(?:explain|describe|what does|how does)\\b");
    private static final Pattern CALLED = Pattern.compile("(\\w+)\\s*(?:\\(|$)");

    private static final String UNSURE =
            "I only have prepared changes, and I'm not sure that you mean one. I can explain a method, or work on one of this stage's requests.";

    sealed interface Reply {
        /// @param text Markdown
        record Words(String text) implements Reply {}

        record Change(ProposedEdit proposal) implements Reply {}
    }

    /// A task's proposals, in the order in which they're offered. Depending on the seed, a correct one comes first
    /// half of the time.
    static List<ProposedEdit> inOrder(AssistedExercise exercise, String task, int stage, String seed) {
        var all = new ArrayList<>(exercise.proposals());
        all.removeIf(each -> !each.task().equals(task) || each.stage() > stage);
        var chance = new SplittableRandom(31L * seed.hashCode() + task.hashCode());
        boolean rightFirst = chance.nextBoolean();
        Collections.shuffle(all, new Random(chance.nextLong()));
        all.stream()
                .filter(each -> each.isRight() == rightFirst)
                .findFirst()
                .ifPresent(first -> Collections.swap(all, 0, all.indexOf(first)));
        if (task.equals(ProposedEdit.TEST)) {
            all.sort(Comparator.comparingInt(ProposedEdit::stage).reversed());
        }
        return all;
    }

    Reply to(String typed, Optional<Embedder> embedder) {
        if (EXPLAIN.matcher(typed).find()) {
            Optional<MethodExplanation> named = named(typed);
            if (named.isPresent()) {
                return explanation(named.get());
            }
        }
        return AssistantRequestClassifier.task(typed, round.exercise(), round.stage(), embedder)
                .map(task -> task.equals(AssistantRequestClassifier.FIX) ? fix() : forTask(task))
                .orElseGet(() -> new Reply.Words(UNSURE));
    }

    /// The requests to offer if the last message says that the assistant didn't understand; otherwise empty.
    List<String> choices() {
        return round.steps().reversed().stream()
                .takeWhile(step -> !step.is(AssistedEvent.Advanced.class))
                .filter(step -> step.event() instanceof AssistedEvent.Message)
                .findFirst()
                .filter(step -> step.event().equals(new AssistedEvent.Replied(UNSURE, "")))
                .map(_ -> List.copyOf(AssistantRequestClassifier.prepared(round.exercise(), round.stage())
                        .keySet()))
                .orElse(List.of());
    }

    /// Proposes a change for the first task that has no applied proposal yet. Tasks of earlier stages only qualify
    /// while their lines are unchanged.
    Reply fix() {
        if (round.isGreen()) {
            return new Reply.Words("No test fails at the moment.");
        }
        List<ProposedEdit> next = round.exercise().reference().stream()
                .filter(each -> each.stage() <= round.stage())
                .filter(each -> !isKept(other -> other.task().equals(each.task())))
                .flatMap(each -> next(each.task()).stream())
                .filter(each -> each.stage() == round.stage() || fits(each))
                .toList();
        return next.stream()
                .min(Comparator.comparingInt((ProposedEdit each) -> -each.stage())
                        .thenComparingLong(this::timesDecided)
                        .thenComparing(each -> !fits(each)))
                .<Reply>map(Reply.Change::new)
                .orElseGet(() -> new Reply.Words(
                        "You've applied my changes for this stage. Run the tests to see where you are."));
    }

    Reply forTask(String task) {
        return next(task)
                .<Reply>map(Reply.Change::new)
                .orElseGet(() -> new Reply.Words(
                        task.equals(ProposedEdit.TEST)
                                ? "I have no more tests for this stage. You can write your own in `%s`."
                                        .formatted(round.exercise().dialect().ownTests())
                                : "You've already applied everything I have for that."));
    }

    /// Empty if there's no other proposal for the same task.
    Optional<ProposedEdit> instead(ProposedEdit shown) {
        return left(shown.task()).filter(each -> !each.equals(shown)).min(Comparator.comparingLong(this::timesDecided));
    }

    private Optional<ProposedEdit> next(String task) {
        return left(task).min(Comparator.comparingLong(this::timesDecided));
    }

    private Stream<ProposedEdit> left(String task) {
        return inOrder(round.exercise(), task, round.stage(), round.began().seed()).stream()
                .filter(each -> !isKept(each::equals));
    }

    private boolean isKept(Predicate<ProposedEdit> which) {
        return round.offers().stream().anyMatch(offer -> offer.isKept() && which.test(offer.proposal()));
    }

    private long timesDecided(ProposedEdit proposal) {
        return round.offers().stream()
                .filter(offer ->
                        offer.proposal().equals(proposal) && offer.decision().isPresent())
                .count();
    }

    private boolean fits(ProposedEdit proposal) {
        return proposal.fittedTo(round.files()).isPresent();
    }

    /// @param line 1-based
    Reply explain(String file, int line) {
        return explanations()
                .filter(each -> each.file().equals(file))
                .filter(each -> each.in(round.files().getOrDefault(file, ""))
                        .filter(method -> method.first() <= line && line <= method.last())
                        .isPresent())
                .findFirst()
                .map(this::explanation)
                .orElseGet(() -> new Reply.Words("Put the cursor in one of these methods, and I'll explain it: "
                        + explanations()
                                .filter(this::isCurrent)
                                .map(each -> "`" + name(each) + "`")
                                .collect(Collectors.joining(", "))
                        + "."));
    }

    private Reply explanation(MethodExplanation it) {
        return new Reply.Words(
                isCurrent(it)
                        ? "`" + name(it) + "`: " + it.says()
                        : "`" + name(it) + "` has changed, and I can only explain it as it was.");
    }

    private boolean isCurrent(MethodExplanation it) {
        return it.in(round.files().getOrDefault(it.file(), ""))
                .map(MethodExplanation.Method::code)
                .equals(it.in(round.exercise().program().getOrDefault(it.file(), ""))
                        .map(MethodExplanation.Method::code));
    }

    /// Finds the explanation of a method that the request mentions, preferring one whose file it mentions, too.
    private Optional<MethodExplanation> named(String typed) {
        return explanations()
                .filter(each -> mentions(typed, method(each)))
                .min(Comparator.comparing(each -> !mentions(typed, owner(each))));
    }

    private static boolean mentions(String typed, String word) {
        return Pattern.compile("(?i)\\b" + Pattern.quote(word) + "\\b")
                .matcher(typed)
                .find();
    }

    private Stream<MethodExplanation> explanations() {
        return round.exercise().about().explanations().stream();
    }

    private static String name(MethodExplanation it) {
        return owner(it) + "." + method(it);
    }

    private static String owner(MethodExplanation it) {
        return it.file().replaceFirst("\\.\\w+$", "");
    }

    private static String method(MethodExplanation it) {
        return CALLED.matcher(it.at())
                .results()
                .map((MatchResult found) -> found.group(1))
                .filter(word -> !word.equals("func"))
                .findFirst()
                .orElse(it.at());
    }
}
