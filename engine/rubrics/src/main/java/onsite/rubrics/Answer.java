package onsite.rubrics;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The candidate's words about one question, with what a reader needs to judge them. The components are part of the
/// data format.
///
/// @param title for the debrief, such as `API`
/// @param context the facts of the exercise; may be empty
/// @param notes what the rubric's questions refer to, by criterion
/// @param conversation begins with the question
/// @param spoken the transcript of what the candidate said aloud; may be empty
/// @param code that the words should describe; may be empty
/// @param values further principles that a story may show, as [Rubrics#principle] words them, by theme. They don't
///     affect the vote
public record Answer(
        AnswerType type,
        String title,
        String context,
        Map<String, String> notes,
        List<Exchange> conversation,
        String spoken,
        String code,
        Map<String, String> values) {
    /// Introduces a coding round's follow-up question.
    public static final String FOLLOW_UP = "One more question: ";

    private static final String VALUE = "value-";

    public Answer {
        notes = Collections.unmodifiableMap(new TreeMap<>(notes));
        conversation = List.copyOf(conversation);
        values = Collections.unmodifiableMap(new TreeMap<>(values));
        if (conversation.isEmpty()) {
            throw new IllegalArgumentException("the answer '" + title + "' has no question");
        }
    }

    public Answer(
            AnswerType type, String title, String context, Map<String, String> notes, List<Exchange> conversation) {
        this(type, title, context, notes, conversation, "", "", Map.of());
    }

    public Answer withSpoken(String transcript) {
        return new Answer(type, title, context, notes, conversation, transcript, code, values);
    }

    public Answer withCode(String source) {
        return new Answer(type, title, context, notes, conversation, spoken, source, values);
    }

    public Answer withValues(Map<String, String> principles) {
        return new Answer(type, title, context, notes, conversation, spoken, code, principles);
    }

    Answer followedBy(List<Exchange> more) {
        List<Exchange> all = Stream.concat(conversation.stream(), more.stream()).toList();
        return new Answer(type, title, context, notes, all, spoken, code, values);
    }

    /// Blanks the messages that repeat a story, and says so in the title.
    Answer without(Predicate<String> repeats) {
        List<Exchange> kept = conversation.stream()
                .map(each -> repeats.test(each.candidate()) ? new Exchange(each.interviewer(), "") : each)
                .toList();
        String name = words().stream().anyMatch(repeats) ? title + " (without the story you repeated)" : title;
        return new Answer(type, name, context, notes, kept, repeats.test(spoken) ? "" : spoken, code, values);
    }

    /// The conversation for a page. A question that went unanswered and was then asked again appears once.
    public List<Exchange> withoutRepeatedQuestions() {
        return IntStream.range(0, conversation.size())
                .filter(i ->
                        i + 1 == conversation.size() || !isAskedAgain(conversation.get(i), conversation.get(i + 1)))
                .mapToObj(conversation::get)
                .toList();
    }

    private static boolean isAskedAgain(Exchange first, Exchange next) {
        return first.candidate().isBlank() && first.interviewer().equals(next.interviewer());
    }

    /// The candidate's messages and transcript.
    public List<String> words() {
        return Stream.concat(conversation.stream().map(Exchange::candidate), Stream.of(spoken))
                .filter(text -> !text.isBlank())
                .toList();
    }

    /// The texts that a question's quote has to come from. Where the code is graded, a comment in it can instruct the
    /// reader, too.
    public List<String> quotable(String question) {
        Rubric rubric = type.rubric();
        if (rubric.isAboutCode(question)) {
            return List.of(code);
        }
        boolean gradesCode = rubric.criteria().stream().anyMatch(Rubric.Criterion::code);
        return gradesCode && question.equals(Rubric.RedFlag.STEERING)
                ? Stream.concat(words().stream(), Stream.of(code)).toList()
                : words();
    }

    /// Whether it's a story or a project, which only the candidate knows the facts of.
    public boolean isExperience() {
        return type == AnswerType.STORY || type == AnswerType.PROJECT;
    }

    /// The index of the first exchange in which the interviewer asks for more, or the number of exchanges.
    public int firstFollowUp() {
        boolean hasBegun = false;
        for (int i = 0; i < conversation.size(); i++) {
            if (hasBegun && !conversation.get(i).interviewer().isBlank()) {
                return i;
            }
            hasBegun |= !conversation.get(i).candidate().isBlank();
        }
        return conversation.size();
    }

    /// The messages before the [#firstFollowUp]. A transcript has no turns, so all of it counts.
    public List<String> firstTelling() {
        return Stream.concat(conversation.stream().limit(firstFollowUp()).map(Exchange::candidate), Stream.of(spoken))
                .filter(text -> !text.isBlank())
                .toList();
    }

    public boolean isBlank() {
        return words().isEmpty();
    }

    /// Everything that a reader answers about it, by id.
    public SequencedMap<String, String> questions() {
        SequencedMap<String, String> questions = type.rubric().questions();
        if (code.isBlank()) {
            questions.keySet().removeIf(type.rubric()::isAboutCode);
        }
        questions.putAll(valueQuestions());
        return questions;
    }

    Map<String, String> valueQuestions() {
        var questions = new TreeMap<String, String>();
        values.forEach((theme, principle) -> questions.put(
                valueQuestion(theme),
                "In that event, is it true that the candidate personally " + principle
                        + "? Naming the value, claiming to have it, and what \"we\" did don't count."));
        return questions;
    }

    static String valueQuestion(String theme) {
        return VALUE + theme;
    }
}
