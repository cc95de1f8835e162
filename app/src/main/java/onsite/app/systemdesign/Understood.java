package onsite.app.systemdesign;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.design.DeepDive;
import onsite.design.Fact;
import onsite.design.Interviewing;
import onsite.design.Step;
import onsite.exercise.Interview.Question;
import onsite.listening.questions.Quotes;
import onsite.listening.questions.TypedQuestion;
import onsite.listening.questions.Understanding;

/// What a candidate's own words mean to the interviewer.
public final class Understood {
    /// Between two things that are said at once.
    private static final String CLAUSES = "[.;]|,? and |,? or (?=do|is|are|can|should)|, (?=how|what|do|is|are|can)";

    /// The model reads a whole question better than its pieces, so this only finds where another
    /// question begins.
    private static final String QUESTIONS =
            "(?i)[.;] |(?:,? and|,) (?=(?:how|what|what's|where|do|does|is|are|can|should)\\b)";

    private Understood() {}

    /// @param sure the numbers of the things it means
    /// @param maybe the things it may mean, if it means nothing for sure
    private record Meant(Set<Integer> sure, Set<Integer> maybe) {}

    /// The fields of [onsite.design.Act.Kind#SAY].
    public static Map<String, String> fields(Understanding understanding, String text, Interviewing interviewing) {
        boolean isQuestion = text.contains("?");
        String reply = isQuestion ? "" : reply(text, interviewing);
        // Once there's a drawing, a statement is about the drawing.
        boolean asks = isQuestion || reply.isEmpty() && interviewing.step().compareTo(Step.DESIGN) < 0;
        if (!asks) {
            return Map.of("text", text, "facts", "", "maybe", "", "reply", reply);
        }
        boolean meaning = understanding.knowsMeaning();
        Map<Integer, Question> questions = questions(interviewing, meaning);
        Meant meant = meant(text, meaning ? QUESTIONS : CLAUSES, questions, understanding::meant);
        List<Fact> facts = interviewing.interview().facts(interviewing.level());
        String quote = meant.sure().stream()
                .filter(Quotes::isQuote)
                .findFirst()
                .map(questions::get)
                .map(Question::answer)
                .orElse("");
        return Map.of(
                "text", text, "facts", ids(meant.sure(), facts), "maybe", ids(meant.maybe(), facts), "reply", quote);
    }

    /// The facts in their order, and the [Quotes] of the problem.
    ///
    /// @param answers whether to include them, which only helps the model
    public static Map<Integer, Question> questions(Interviewing interviewing, boolean answers) {
        var questions = new TreeMap<Integer, Question>();
        for (Fact fact : interviewing.interview().facts(interviewing.level())) {
            String answer = answers ? interviewing.scale().fill(fact.answer()) : "";
            questions.put(questions.size(), question(fact.asks(), answer));
        }
        questions.putAll(Quotes.of(interviewing.interview().problem()));
        return questions;
    }

    /// Goes by words alone, because the model's weights only fit questions.
    private static String reply(String text, Interviewing interviewing) {
        List<DeepDive.Reply> replies = interviewing
                .current()
                .map(interviewing::fitted)
                .map(DeepDive::replies)
                .orElse(List.of());
        var said = new TreeMap<Integer, Question>();
        replies.forEach(reply -> said.put(said.size(), question(reply.to(), "")));
        return meant(text, CLAUSES, said, TypedQuestion::meant).sure().stream()
                .findFirst()
                .map(number -> replies.get(number).say())
                .orElse("");
    }

    private static Question question(List<String> ways, String answer) {
        return new Question(ways.getFirst(), answer, ways.subList(1, ways.size()));
    }

    /// One text can mean several things: "How many people use it, and how often?"
    private static Meant meant(
            String text,
            String between,
            Map<Integer, Question> questions,
            BiFunction<String, Map<Integer, Question>, TypedQuestion.Meant> matching) {
        var exact = new HashMap<String, Integer>();
        questions.forEach((number, question) -> {
            exact.putIfAbsent(letters(question.question()), number);
            question.phrasings().forEach(way -> exact.putIfAbsent(letters(way), number));
        });
        var sure = new TreeSet<Integer>();
        var maybe = new LinkedHashSet<Integer>();
        List<String> parts = Stream.of((text + "?" + text.replaceAll(between, "?")).split("\\?"))
                .filter(part -> !part.isBlank())
                .distinct()
                .toList();
        for (String part : parts) {
            Integer same = exact.get(letters(part));
            if (same != null) {
                sure.add(same);
            } else {
                TypedQuestion.Meant meant = matching.apply(part, questions);
                (meant.sure() ? sure : maybe).addAll(meant.questions());
            }
        }
        return new Meant(sure, sure.isEmpty() ? maybe : Set.of());
    }

    private static String ids(Set<Integer> numbers, List<Fact> facts) {
        return numbers.stream()
                .filter(number -> !Quotes.isQuote(number))
                .sorted()
                .map(number -> facts.get(number).id())
                .collect(Collectors.joining(" "));
    }

    private static String letters(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }
}
