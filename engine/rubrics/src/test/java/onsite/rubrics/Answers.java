package onsite.rubrics;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.rubrics.Reader.Delivery;

/// Answers and findings for tests, in few words.
final class Answers {
    static final String QUESTION = "Tell me about a time you fixed something.";
    static final String WORDS = "Last May, prices went stale. I gave each price a version, and refunds fell by half.";
    static final Reader CHAT = new Reader(Delivery.CHAT, "");

    private Answers() {}

    static Answer answer(AnswerType type, String words) {
        return new Answer(type, type.id(), "", Map.of(), List.of(new Exchange(QUESTION, words)));
    }

    static Answer story(String words) {
        return answer(AnswerType.STORY, words);
    }

    /// A yes to these questions, with the first words of the answer as its quote.
    static Map<String, Finding> findings(Answer answer, Predicate<String> yes) {
        String quote =
                Stream.of(answer.words().getFirst().split(" ", -1)).limit(4).collect(Collectors.joining(" "));
        return answer.questions().keySet().stream()
                .collect(Collectors.toMap(id -> id, id -> yes.test(id) ? new Finding(true, quote, "") : Finding.NO));
    }

    /// Every criterion but these, and no red flag.
    static Map<String, Finding> allBut(Answer answer, String... missing) {
        return findings(
                answer,
                id -> answer.type().rubric().criterion(id).isPresent()
                        && !List.of(missing).contains(id));
    }

    /// Every criterion, and this red flag.
    static Map<String, Finding> flagged(Answer answer, String flag) {
        return findings(answer, id -> answer.type().rubric().criterion(id).isPresent() || id.equals(flag));
    }
}
