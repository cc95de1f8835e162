package onsite.systemdesign.grading;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.HiddenRequirement;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.session.DesignSession;

/// Describes an interview's question for its grader.
record DesignTask(DesignSession session) {
    /// Strong answers are left out beyond this many words, so that the round itself gets the attention.
    private static final int WORDS_MAX = 475;

    String text() {
        DesignInterview interview = session.interview();
        if (!session.isSimulated()) {
            // A pasted question has no placeholders, and its braces are the candidate's own.
            return interview.problem().strip()
                    + section("The interviewer's facts. The candidate may assume whatever they leave open:", facts())
                    + "\n\nNothing has simulated or checked the drawing.";
        }
        List<String> facts = new ArrayList<>(facts());
        facts.add("About %s requests a second at peak".formatted(MetricFormat.count(interview.load(session.scale()))));
        List<String> invariants = session.invariants().stream()
                .map(each -> each.name() + ": " + each.note())
                .toList();
        String text = interview.problem().strip()
                + section("This interview's requirements, most of which the candidate has to ask for:", facts)
                + section("Invariants that the design has to keep:", invariants);
        return session.scale()
                .fill(text
                        + section(
                                "Strong answers to the deep dives that were asked. Others can be just as sound:",
                                strongAnswers(text)));
    }

    private List<String> facts() {
        return session.interview().facts(session.level()).stream()
                .map(HiddenRequirement::confirmed)
                .filter(fact -> !fact.isBlank())
                .toList();
    }

    private List<String> strongAnswers(String before) {
        List<String> answers = new ArrayList<>();
        int words = countWords(before);
        for (DeepDiveQuestion dive : session.askedDives()) {
            String answer =
                    "“%s” %s".formatted(dive.ask().strip(), dive.strong().strip());
            words += countWords(answer);
            if (words <= WORDS_MAX || answers.size() < 2) {
                answers.add(answer);
            }
        }
        return answers;
    }

    private static int countWords(String text) {
        return text.strip().split("\\s+", -1).length;
    }

    private static String section(String heading, List<String> items) {
        return items.isEmpty()
                ? ""
                : items.stream().map(String::strip).collect(Collectors.joining("\n- ", "\n\n" + heading + "\n- ", ""));
    }
}
