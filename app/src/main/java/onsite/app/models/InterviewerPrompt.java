package onsite.app.models;

import java.util.List;
import java.util.stream.Collectors;
import onsite.app.models.LanguageModelClient.Message;
import onsite.exercise.text.HumanFormat;

/// The prompt for one interviewer remark.
///
/// @param facts about the exercise and the candidate's work, never its solution
/// @param transcript each line with its speaker
public record InterviewerPrompt(Task task, String facts, List<String> transcript) {
    private static final int FACTS_MAX = 12_000;
    private static final int LINES_MAX = 14;
    private static final int LINE_MAX = 4_000;

    private static final String ROLE = """
            You are a software engineer who interviews a candidate. Speak directly to them, in plain \
            English, without lists or code. Rely only on the facts below. Never say whether something \
            is right or good, and never give a score, a grade, a hiring decision, or a number of your \
            own. Never give away the solution, or name a technique that nobody has mentioned.\
            """;

    /// The interviewer's task for this turn.
    public enum Task {
        PROBE("Ask one short question about the weakest point of what the candidate just said."),
        DEBUG("The candidate's code failed. Ask one short question that helps them find the"
                + " mistake on their own."),
        FOLLOW_UP("Ask one short follow-up question about what's vague or missing in the candidate's"
                + " answer, such as what they did themselves, or how it turned out."),
        ANSWER("If the facts answer the candidate's last question, answer it in one sentence."
                + " Otherwise, ask them what they would assume."),
        HINT("The candidate just got a hint. In at most two sentences, connect it to their work,"
                + " and suggest one small next step."),
        COMMENT("In at most three sentences, say what's vague or missing in the candidate's answer,"
                + " and what you'd ask next.");

        private final String instruction;

        Task(String instruction) {
            this.instruction = instruction;
        }

        boolean onlyAsks() {
            return this == PROBE || this == DEBUG || this == FOLLOW_UP;
        }
    }

    /// Truncates the input to fit a small model's context window.
    public InterviewerPrompt {
        facts = HumanFormat.truncate(facts.strip(), FACTS_MAX);
        transcript = transcript.stream()
                .skip(Math.max(0, transcript.size() - LINES_MAX))
                .map(line -> HumanFormat.truncate(line, LINE_MAX))
                .toList();
    }

    public static String line(boolean candidate, String text) {
        return (candidate ? "Candidate: " : "Interviewer: ") + text.strip();
    }

    /// A typical request, to test a server with: a model that can say hello may still think too long about this.
    public static List<Message> sample() {
        return new InterviewerPrompt(
                        Task.PROBE,
                        "The problem: given an array of integers and a target, return the indices of the two values"
                                + " that add up to the target. The array has up to 100,000 values.",
                        List.of(line(false, "How would you solve it?"), line(true, "I'd try every pair.")))
                .messages();
    }

    /// Sends the transcript as one message, because many models require alternating roles.
    List<Message> messages() {
        return List.of(
                new Message("system", ROLE + "\n\n" + facts),
                new Message("user", String.join("\n", transcript) + "\n\n" + task.instruction));
    }

    String known() {
        return transcript.stream().collect(Collectors.joining("\n", facts + "\n", ""));
    }
}
