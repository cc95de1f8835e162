package onsite.debrief;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Talks with the candidate about a debrief, and runs [Tool]s to settle a claim. Nothing here changes the grade.
///
/// @param interview the candidate's next real one, as a sentence; may be empty
public record Coach(
        Round round, Debrief debrief, List<DebriefRequest.Earlier> earlier, String interview, List<Tool> tools) {

    private static final String INSTRUCTIONS = Prompts.read("coach.md");
    private static final int RUNS_MAX = 3;

    /// Older lines are left out of a request.
    private static final int LINES_MAX = 30;

    private static final Pattern RUN = Pattern.compile("(?ms)^\\h*```run\\h+(\\w+)\\h*$(.*?)(?:^\\h*```\\h*$|\\z)");

    public interface Model<E extends Exception> {
        /// @param soFar gets the reply as far as it has come
        String reply(String request, Consumer<String> soFar) throws E;
    }

    /// Answers the candidate's last message.
    ///
    /// @param lines oldest first
    /// @param preview gets the finished lines of the answer while it arrives
    /// @return the runs, and then the answer
    public <E extends Exception> List<CoachLine> answer(List<CoachLine> lines, Model<E> model, Consumer<String> preview)
            throws E {
        List<CoachLine> added = new ArrayList<>();
        while (true) {
            boolean mayRun = added.size() < RUNS_MAX;
            String reply = model.reply(
                    request(Stream.concat(lines.stream(), added.stream()).toList(), mayRun),
                    soFar -> preview.accept(checked(soFar.substring(0, soFar.lastIndexOf('\n') + 1))));
            Matcher run = RUN.matcher(reply);
            if (!mayRun || !run.find()) {
                added.add(line(reply));
                return added;
            }
            added.add(new CoachLine(
                    CoachLine.Speaker.TOOL, run(run.group(1), run.group(2).strip())));
        }
    }

    /// The coach's words, with their quotes checked.
    public CoachLine line(String reply) {
        String text = checked(reply);
        return new CoachLine(
                CoachLine.Speaker.COACH, text.isEmpty() ? "I couldn't settle that. Try asking it another way." : text);
    }

    private String checked(String reply) {
        return new QuoteCheck(round.timeline())
                .apply(reply.replaceFirst("(?s)```run\\b.*", ""))
                .strip();
    }

    private String run(String name, String input) {
        return tools.stream()
                .filter(tool -> tool.name().equals(name))
                .findFirst()
                .map(tool -> tool.run().apply(input))
                .orElse("Onsite has no tool called " + name + ".");
    }

    /// @param mayRun whether to offer the tools
    public String request(List<CoachLine> lines, boolean mayRun) {
        var text = new StringJoiner("\n\n");
        text.add(INSTRUCTIONS.replace("{level}", round.level().label().toLowerCase(Locale.ROOT)));
        text.add(round.text());
        text.add("## The debrief")
                .add(debrief.grade()
                        .map(grade -> "The grade: " + grade.label() + ". " + debrief.capped())
                        .orElse("It has no grade.")
                        .strip())
                .add(Round.indented(QuoteCheck.withNumbers(debrief.text())));
        if (!earlier.isEmpty()) {
            text.add(DebriefRequest.Earlier.text(earlier));
        }
        if (!interview.isEmpty()) {
            text.add("## Their next interview").add(interview);
        }
        text.add("## Tools")
                .add(
                        mayRun && !tools.isEmpty()
                                ? offer()
                                : "You can't run anything now. If a claim takes a run to settle, say so.");
        text.add("## The conversation");
        lines.stream().skip(Math.max(0, lines.size() - LINES_MAX)).forEach(line -> text.add(text(line)));
        return text.add("Write your next reply, and nothing else.").toString();
    }

    private String offer() {
        return "To run one, reply with nothing but a fenced block whose first line is ```run NAME, with its input inside."
                + " You then get the result, and the candidate sees it, too.\n\n"
                + tools.stream()
                        .map(tool -> "- **" + tool.name() + "**: " + tool.usage())
                        .collect(Collectors.joining("\n"));
    }

    private static String text(CoachLine line) {
        String who = switch (line.speaker()) {
            case CANDIDATE -> "Candidate";
            case COACH -> "You";
            case TOOL -> "Onsite ran this for you";
        };
        return who + ":\n" + Round.indented(QuoteCheck.withNumbers(line.text()));
    }
}
