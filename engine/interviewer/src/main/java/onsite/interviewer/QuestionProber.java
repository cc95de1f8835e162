package onsite.interviewer;

import static java.util.function.Predicate.not;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.rubrics.AnswerType;
import onsite.rubrics.Prober;
import onsite.rubrics.Retelling;
import onsite.rubrics.StoryCues;
import onsite.rubrics.Turn;
import onsite.rubrics.Turn.Probe;

/// Picks the next question after an answer in a question round.
record QuestionProber(QuestionSituation now) {
    /// The topic with which a model ends the question.
    static final String CLOSE = "close";

    static final Probe ANOTHER_STORY = new Probe("another", Retelling.OBJECTION);

    /// Enough to follow two claims for three levels each.
    private static final int QUESTIONS_MAX = 6;

    /// Without a model, a probe may ask what the candidate has just said, so there are fewer.
    private static final int PLAIN_PROBES_MAX = 3;

    /// A story that lacks these is always asked for them. Otherwise, the question that the loop has asked least
    /// wins.
    private static final Set<String> ESSENTIAL = Set.of("own", "result");

    /// The question's own follow-ups.
    List<Probe> followUps() {
        List<String> questions = now.question().followUps();
        return IntStream.range(0, questions.size())
                .mapToObj(i -> new Probe("follow-up-" + (i + 1), questions.get(i)))
                .toList();
    }

    boolean isRetold(String text) {
        return isStory() && Retelling.repeats(text, now.earlierStories());
    }

    /// A model's words, unless they help: a question has no points that help could cost.
    static Optional<Turn.Speech> speech(Turn turn) {
        return turn.speech().filter(it -> !it.words().isEmpty() && it.help() == 0);
    }

    /// @param text the answer; empty if it was given out loud
    /// @return empty if the interviewer has heard enough
    Optional<Probe> next(Turn turn, String text) {
        List<Probe> all = QuestionSituation.probesIn(now.transcript());
        Optional<Turn.Speech> speech = speech(turn);
        if (speech.isPresent()) {
            return speech.filter(it -> !it.topic().equals(CLOSE) && all.size() < QUESTIONS_MAX)
                    .map(it -> new Probe(it.topic(), it.words()));
        }
        List<Probe> asked = all.stream()
                .filter(probe -> !probe.topic().equals(ANOTHER_STORY.topic()))
                .toList();
        if (asked.size() >= QUESTIONS_MAX) {
            return Optional.empty();
        }
        return byRule(asked, new HashSet<>(), text);
    }

    private Optional<Probe> byRule(List<Probe> asked, Set<String> covered, String text) {
        // The rubric's probes are worded for technical answers.
        if (now.question().asksForOpinion()) {
            return openFollowUps(asked, covered).findFirst();
        }
        // The question itself asks for the first criterion.
        covered.add(now.question().type().rubric().criteria().getFirst().id());
        String told = Stream.concat(now.answers().stream(), Stream.of(text))
                .filter(not(this::isRetold))
                .collect(Collectors.joining("\n"));
        if (isStory()) {
            covered.addAll(StoryCues.covered(told));
        }
        List<Probe> heard = now.heardInLoop().get();
        var prober = new Prober(now.question().type().rubric(), now.level(), PLAIN_PROBES_MAX);
        return Stream.concat(prober.remaining(asked, covered).stream(), openFollowUps(asked, covered))
                .min(Comparator.comparingInt(each ->
                        !told.isBlank() && ESSENTIAL.contains(each.topic()) ? 0 : Collections.frequency(heard, each)));
    }

    private Stream<Probe> openFollowUps(List<Probe> asked, Set<String> covered) {
        return followUps().stream()
                .filter(each -> !covered.contains(each.topic()))
                .filter(each -> asked.stream()
                        .noneMatch(before -> before.topic().equals(each.topic())
                                || before.question().equals(each.question())));
    }

    private boolean isStory() {
        return now.question().type() == AnswerType.STORY;
    }
}
