package onsite.app.objectdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import onsite.app.editor.InterviewView;
import onsite.app.store.InterviewLog.Revealed;
import onsite.app.web.Markdown;

/// A design's `interview.md`.
///
/// @param strong what a strong candidate says, as Markdown; tells about every stage
/// @param followUps Markdown
record Interview(List<Question> questions, List<Hint> hints, String strong, String followUps) {
    private static final Pattern ROW = Pattern.compile("\\| *(\\d+) *\\|([^|]+)\\|([^|]+)\\|.*", Pattern.MULTILINE);
    private static final Pattern HINT = Pattern.compile("\\*\\*Stage (\\d+)\\*\\*|\\d+\\. (.+)");

    /// @param stage at which the question comes up
    record Question(int stage, String question, String answer) {}

    record Hint(int stage, String text) {}

    /// The answers so far, newest stage first, and the hints for one stage.
    InterviewView view(Task task, Revealed revealed) {
        var asked = new ArrayList<InterviewView.Question>();
        for (int i = 0; i < questions.size(); i++) {
            Question question = questions.get(i);
            if (question.stage() <= task.number()) {
                asked.addFirst(new InterviewView.Question(
                        question.question(),
                        task.address("clarifications/" + i),
                        revealed.asked().contains(i)
                                ? Optional.of(Markdown.render(question.answer()))
                                : Optional.empty()));
            }
        }
        List<Integer> ofStage = IntStream.range(0, hints.size())
                .filter(i -> hints.get(i).stage() == task.number())
                .boxed()
                .toList();
        return new InterviewView(
                asked,
                ofStage.stream()
                        .filter(i -> revealed.hints().contains(i))
                        .map(i -> Markdown.render(hints.get(i).text()))
                        .toList(),
                ofStage.size(),
                ofStage.stream()
                        .filter(i -> !revealed.hints().contains(i))
                        .findFirst()
                        .map(i -> task.address("hints/" + i)),
                List.of(),
                Optional.empty());
    }

    static Interview read(String markdown) {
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
        return new Interview(questions, hints, strong, followUps);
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
