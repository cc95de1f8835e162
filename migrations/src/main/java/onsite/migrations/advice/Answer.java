package onsite.migrations.advice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The candidate's words about one question.
///
/// @param type the name of its [Rubric]
/// @param notes what the rubric's texts refer to, by criterion
/// @param spoken the transcript of what the candidate said aloud; may be empty
@JsonIgnoreProperties(ignoreUnknown = true)
public record Answer(
        String type,
        String title,
        String context,
        Map<String, String> notes,
        List<Exchange> conversation,
        String spoken,
        String code) {
    /// Introduces a follow-up question about finished code.
    public static final String FOLLOW_UP = "One more question: ";

    private static final Pattern DECLINED = Pattern.compile(
            "(?:(?:sorry|well|hm+|um+|honestly|pass|skip|no idea|nothing (?:else|more|to add)|that(?:.s| is) (?:all|it)"
                    + "|(?:I.m |I am )?not sure"
                    + "|I (?:don.t|do not|can.t) (?:know|remember|say)(?: how(?: I.d| I would| to) do \\w+)?)\\W*+)++",
            Pattern.CASE_INSENSITIVE);

    /// Either may be empty.
    public record Exchange(String interviewer, String candidate) {}

    /// Whether a reply only declines to answer, such as "Hmm, sorry, no idea."
    public static boolean declines(String reply) {
        return DECLINED.matcher(reply.strip()).matches();
    }

    /// The candidate's messages and transcript.
    List<String> words() {
        return wordsIn(conversation.size());
    }

    /// The messages before the [#firstFollowUp]. A transcript has no turns, so all of it counts.
    List<String> firstTelling() {
        return wordsIn(firstFollowUp());
    }

    private List<String> wordsIn(int exchanges) {
        return Stream.concat(conversation.stream().limit(exchanges).map(Exchange::candidate), Stream.of(spoken))
                .filter(text -> !text.isBlank())
                .toList();
    }

    /// The index of the first exchange in which the interviewer asks for more, or the number of exchanges.
    int firstFollowUp() {
        boolean hasBegun = false;
        for (int i = 0; i < conversation.size(); i++) {
            if (hasBegun && !conversation.get(i).interviewer().isBlank()) {
                return i;
            }
            hasBegun |= !conversation.get(i).candidate().isBlank();
        }
        return conversation.size();
    }

    public boolean isBlank() {
        return words().isEmpty();
    }

    public boolean isExperience() {
        return type.equals("story") || type.equals("project");
    }

    /// Fills in a text of the criterion.
    String fill(String text, Rubric.Criterion criterion) {
        return text.replace("{note}", notes.getOrDefault(criterion.id(), ""))
                .replace("{question}", notes.getOrDefault("question", criterion.probe()));
    }
}
