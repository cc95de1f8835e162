package onsite.interviewer;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import onsite.exercise.InterviewerNotes;

/// Answers questions about the requirements from the brief, and from nothing else.
///
/// @param finder matches one sentence to a fact
/// @param quotes tells which facts only quote the statement
public record FactAnswers(Brief brief, Function<String, Optional<Found>> finder, Predicate<Integer> quotes) {
    private static final int FACTS_MAX = 3;

    /// @param sure false for a guess
    public record Found(int number, boolean sure) {}

    private List<Found> find(CandidateMessage message) {
        return message.inquiries().stream()
                .limit(2 * FACTS_MAX)
                .flatMap(each -> finder
                        .apply(each)
                        .filter(found -> found.sure() || (!quotes.test(found.number()) && sharesWord(each, found)))
                        .stream())
                .toList();
    }

    /// Something is always the closest fact, even to a question about something else.
    private boolean sharesWord(String question, Found guess) {
        InterviewerNotes.Question fact = Objects.requireNonNull(brief.facts().get(guess.number()));
        return !Collections.disjoint(
                Wordings.stems(question),
                Wordings.stems(fact.question() + " " + fact.phrasings() + " " + fact.answer()));
    }

    /// The facts that a message certainly asks for.
    List<Integer> askedFor(CandidateMessage message) {
        return find(message).stream()
                .filter(Found::sure)
                .map(Found::number)
                .distinct()
                .limit(FACTS_MAX)
                .toList();
    }

    Optional<Reply> answer(CandidateMessage message) {
        List<Found> found = find(message);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        List<Integer> sure = askedFor(message);
        String rest = found.size() < message.inquiries().size() ? "Does that answer it?" : "";
        Reply reply = found.stream()
                .filter(each -> !sure.contains(each.number()))
                .findFirst()
                .map(this::guess)
                .orElse(Reply.of(Move.ANSWER, rest));
        return Optional.of(reply.withFacts(sure));
    }

    /// Keeps the answer back, because it may have nothing to do with the question.
    private Reply guess(Found found) {
        String question =
                Objects.requireNonNull(brief.facts().get(found.number())).question();
        return Reply.about(Move.ANSWER, new Topic.Guess(question), "Do you mean, “" + question + "”");
    }

    /// The answer that a line offered; empty if it made no guess.
    Optional<Reply> confirmGuess(Line offer) {
        return brief.facts().entrySet().stream()
                .filter(fact ->
                        offer.topic().equals(new Topic.Guess(fact.getValue().question())))
                .findFirst()
                .map(fact -> Reply.of(Move.ANSWER, "").withFacts(List.of(fact.getKey())));
    }

    /// A guess that isn't a full sentence names its question, so that it can't mislead.
    public static String guess(String question, String answer) {
        return question.endsWith("?") && Brief.needsQuestion(answer)
                ? "If you mean, “" + question + "” " + answer
                : answer;
    }

    /// Gives permission, unless the exercise has its own word on the matter.
    ///
    /// @param cue the entry of `acts.txt` that finds it
    Reply permit(String cue, String permission) {
        for (var fact : brief.facts().entrySet()) {
            if (Wordings.matches(cue, fact.getValue().question())) {
                return Reply.of(Move.ANSWER, "").withFacts(List.of(fact.getKey()));
            }
        }
        if (Wordings.matches(cue, bans())) {
            return Reply.of(Move.ANSWER, bans());
        }
        return Reply.of(Move.ANSWER, bans().isEmpty() ? permission : permission + " Just keep this in mind: " + bans());
    }

    /// The statement's sentences that forbid something; may be empty.
    String bans() {
        return brief.paragraphs().stream()
                .flatMap(each -> Wordings.sentences(each).stream())
                .filter(each -> Wordings.matches("ban", each))
                .collect(Collectors.joining(" "));
    }

    /// The interviewer can't tell whether a paraphrase is right, so it gives its own.
    Reply restate() {
        return Reply.of(
                Move.ANSWER,
                "Here's how I'd put it: " + brief.paragraphs().stream().limit(2).collect(Collectors.joining(" ")));
    }
}
