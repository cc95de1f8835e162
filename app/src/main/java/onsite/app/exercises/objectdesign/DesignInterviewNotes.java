package onsite.app.exercises.objectdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import onsite.app.platform.editor.StageHints;

/// A design's parsed `interview.md`.
///
/// @param strong the points that a strong candidate makes, as Markdown; covers every stage
/// @param followUps Markdown
record DesignInterviewNotes(List<Question> questions, List<Hint> hints, String strong, String followUps) {
    private static final Pattern ROW = Pattern.compile("\\| *(\\d+) *\\|([^|]+)\\|([^|]+)\\|.*", Pattern.MULTILINE);
    private static final Pattern HINT = Pattern.compile("\\*\\*Stage (\\d+)\\*\\*|\\d+\\. (.+)");

    /// @param stage at which the question comes up
    record Question(int stage, String question, String answer) {}

    record Hint(int stage, String text) {}

    /// The questions up to this stage, newest first, and its own hints.
    StageHints guidance(int stage) {
        return new StageHints(
                IntStream.range(0, questions.size())
                        .filter(i -> questions.get(i).stage() <= stage)
                        .mapToObj(i -> new StageHints.Question(
                                i, questions.get(i).question(), questions.get(i).answer()))
                        .toList()
                        .reversed(),
                IntStream.range(0, hints.size())
                        .filter(i -> hints.get(i).stage() == stage)
                        .mapToObj(i -> new StageHints.Hint(i, hints.get(i).text()))
                        .toList());
    }

    static DesignInterviewNotes read(String markdown) {
        var questions = new ArrayList<Question>();
        var hints = new ArrayList<Hint>();
        String strong = "";
        String followUps = "";
        for (String section : ("\n" + markdown).split("\n## ")) {
            int end = section.indexOf('\n');
            String title = end < 0 ? section : section.substring(0, end).strip();
            String text = end < 0 ? "" : section.substring(end).strip();
            switch (title) {
                case "Clarifying questions" -> questions.addAll(questions(text));
                case "Hints" -> hints.addAll(hints(text));
                case "What a strong candidate says" -> strong = text;
                case "Follow-ups to talk through" -> followUps = text;
                default -> {}
            }
        }
        return new DesignInterviewNotes(questions, hints, strong, followUps);
    }

    private static List<Question> questions(String table) {
        return ROW.matcher(table)
                .results()
                .map(row -> new Question(
                        Integer.parseInt(row.group(1)),
                        row.group(2).strip(),
                        row.group(3).strip()))
                .toList();
    }

    private static List<Hint> hints(String text) {
        var hints = new ArrayList<Hint>();
        int stage = 1;
        for (String line : text.lines().toList()) {
            Matcher hint = HINT.matcher(line.strip());
            if (hint.matches()) {
                if (hint.group(1) == null) {
                    hints.add(new Hint(stage, hint.group(2)));
                } else {
                    stage = Integer.parseInt(hint.group(1));
                }
            }
        }
        return hints;
    }
}
