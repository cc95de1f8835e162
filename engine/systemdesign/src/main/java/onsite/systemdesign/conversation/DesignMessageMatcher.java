package onsite.systemdesign.conversation;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.InterviewerNotes.Question;
import onsite.localmodels.questions.KeywordMatcher;
import onsite.localmodels.questions.QuestionMatcher;
import onsite.localmodels.questions.StatementSentenceAnswers;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.HiddenRequirement;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;

/// Matches a candidate's free-text message to the interview's facts and scripted replies.
public final class DesignMessageMatcher {
    /// Splits a message into clauses.
    private static final String CLAUSES = "[.;]|,? and |,? or (?=do|is|are|can|should)|, (?=how|what|do|is|are|can)";

    /// Splits only where another question begins, because the model matches a whole question better than its
    /// clauses.
    private static final String QUESTIONS =
            "(?i)[.;] |(?:,? and|,) (?=(?:how|what|what's|where|do|does|is|are|can|should)\\b)";

    /// Ends a sentence, unlike the one in `GET /feed?before=7`.
    private static final Pattern QUESTION_MARK = Pattern.compile("\\?(?!\\w)");

    private static final String OPENING = "(?:what(?:.s| is| are| about| kind of)?|which|any)(?: the| our)?";
    private static final String SUBJECT = "[\\w-]+(?: [\\w-]+)??";
    private static final String ENDING = "(?: (?:do|does|should|must|are|is|targets?|requirements?|goals?)\\b.*)?";

    /// One question about several subjects: "What p99 and availability do we need?"
    private static final Pattern LIST = Pattern.compile(
            "(?i)\\b(%1$s) (%2$s(?:, %2$s){0,4},? (?:and|or) %2$s)(%3$s)$".formatted(OPENING, SUBJECT, ENDING));

    private DesignMessageMatcher() {}

    /// @param sure the indices of the confident matches
    /// @param maybe the possible matches, if there's no confident one
    private record Meant(Set<Integer> sure, Set<Integer> maybe) {}

    /// @param facts the ids of those that a message asks for
    /// @param maybe the ids of those that it might ask for
    /// @param quote the sentence of the problem that answers it; may be empty
    public record Match(List<String> facts, List<String> maybe, String quote) {
        static final Match NONE = new Match(List.of(), List.of(), "");
    }

    /// For a message that doesn't say what it is. It's a question if it has one, or if it comes before the design step.
    public static Match match(QuestionMatcher questionMatcher, String text, DesignSession now) {
        boolean mayAsk = QUESTION_MARK.matcher(text).find() || now.step().compareTo(DesignPhase.DESIGN) < 0;
        return mayAsk ? question(questionMatcher, text, now) : Match.NONE;
    }

    static Match question(QuestionMatcher questionMatcher, String text, DesignSession interviewing) {
        boolean meaning = questionMatcher.hasEmbeddings();
        Map<Integer, Question> questions = questions(interviewing, meaning);
        Meant meant = meant(text, meaning ? QUESTIONS : CLAUSES, questions, questionMatcher::match);
        List<HiddenRequirement> facts = interviewing.interview().facts(interviewing.level());
        String quote = meant.sure().stream()
                .filter(StatementSentenceAnswers::isQuote)
                .findFirst()
                .map(questions::get)
                .map(Question::answer)
                .orElse("");
        return new Match(ids(meant.sure(), facts), ids(meant.maybe(), facts), quote);
    }

    /// The facts in order, and the [StatementSentenceAnswers] of the problem.
    ///
    /// @param answers whether to include them, which only helps the embedding model
    public static Map<Integer, Question> questions(DesignSession interviewing, boolean answers) {
        var questions = new TreeMap<Integer, Question>();
        for (HiddenRequirement fact : interviewing.interview().facts(interviewing.level())) {
            String answer = answers ? interviewing.scale().fill(fact.answer()) : "";
            questions.put(questions.size(), question(fact.asks(), answer));
        }
        questions.putAll(StatementSentenceAnswers.of(interviewing.interview().problem()));
        return questions;
    }

    /// The open deep dive's prepared reply to these words; may be empty. Matches by keywords alone, because the model's
    /// weights are tuned for questions.
    public static String objection(String text, DesignSession interviewing) {
        List<DeepDiveQuestion.Reply> replies = interviewing
                .discussed()
                .map(interviewing::fitted)
                .map(DeepDiveQuestion::replies)
                .orElse(List.of());
        var said = new TreeMap<Integer, Question>();
        replies.forEach(reply -> said.put(said.size(), question(reply.to(), "")));
        return meant(text, CLAUSES, said, KeywordMatcher::match).sure().stream()
                .findFirst()
                .map(number -> replies.get(number).say())
                .orElse("");
    }

    private static Question question(List<String> ways, String answer) {
        return new Question(ways.getFirst(), answer, ways.subList(1, ways.size()));
    }

    /// One message can match several questions: "How many people use it, and how often?"
    private static Meant meant(
            String text,
            String between,
            Map<Integer, Question> questions,
            BiFunction<String, Map<Integer, Question>, KeywordMatcher.Match> matching) {
        var exact = new HashMap<String, Integer>();
        questions.forEach((number, question) -> {
            exact.putIfAbsent(letters(question.question()), number);
            question.phrasings().forEach(way -> exact.putIfAbsent(letters(way), number));
        });
        var sure = new TreeSet<Integer>();
        var maybe = new LinkedHashSet<Integer>();
        List<String> parts = Stream.of((text + "?" + text.replaceAll(between, "?")).split("\\?"))
                .filter(part -> !part.isBlank())
                .flatMap(part -> Stream.concat(Stream.of(part), onePerSubject(part)))
                .distinct()
                .toList();
        for (String part : parts) {
            Integer same = exact.get(letters(part));
            if (same != null) {
                sure.add(same);
            } else {
                KeywordMatcher.Match meant = matching.apply(part, questions);
                (meant.sure() ? sure : maybe).addAll(meant.questions());
            }
        }
        return new Meant(sure, sure.isEmpty() ? maybe : Set.of());
    }

    private static Stream<String> onePerSubject(String question) {
        return LIST.matcher(question)
                .results()
                .flatMap(list -> Stream.of(list.group(2).split(",? (?:and|or) |, ", -1))
                        .map(subject -> list.group(1) + " " + subject + list.group(3)));
    }

    private static List<String> ids(Set<Integer> numbers, List<HiddenRequirement> facts) {
        return numbers.stream()
                .filter(number -> !StatementSentenceAnswers.isQuote(number))
                .map(number -> facts.get(number).id())
                .toList();
    }

    private static String letters(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }
}
