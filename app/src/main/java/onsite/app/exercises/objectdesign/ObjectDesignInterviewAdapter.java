package onsite.app.exercises.objectdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.app.platform.lifecycle.InterviewAdapter;
import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.roundkinds.EvidenceQuestion;
import onsite.exercise.InterviewerNotes.Question;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.interviewer.Agenda;
import onsite.interviewer.Brief;
import onsite.objectdesign.ObjectDesign;

/// Prepares the interviewer for object designs.
final class ObjectDesignInterviewAdapter implements InterviewAdapter<ObjectDesign> {
    @Override
    public Agenda agenda(ObjectDesign design) {
        return new Agenda(
                "Read the requirements, and ask me anything. I'll add more as we go.",
                "What classes would you have, and what would each one do?",
                "Go ahead and write them.",
                "Go ahead and submit it.",
                List.of(
                        "Which requirement is most likely to change, and what would you have to touch?",
                        "How else could you have split it up?"));
    }

    @Override
    public ObjectDesign wordedFor(ObjectDesign design, Language language) {
        return design.in(language).orElse(design);
    }

    @Override
    public List<String> statements(ObjectDesign design) {
        return design.stages().stream()
                .map(stage -> "# " + stage.title() + "\n\n" + stage.statement())
                .toList();
    }

    @Override
    public Map<Integer, Question> clarifications(ObjectDesign design, int stage) {
        var questions = new TreeMap<Integer, Question>();
        Brief.numbered(DesignInterviewNotes.read(design.talk()).questions()).forEach((number, each) -> {
            if (each.stage() <= stage) {
                // The requirements may have changed since.
                String answer = each.stage() == stage
                        ? each.answer()
                        : "That came up in stage %d: “%s” %s".formatted(each.stage(), each.question(), each.answer());
                questions.put(number, new Question(each.question(), answer, List.of()));
            }
        });
        return questions;
    }

    @Override
    public Optional<ReportBlock.Figure> comparison(ObjectDesign design, int stage, Submission work) {
        return Optional.of(
                new DiagramComparison(ObjectDesignEditorAdapter.stage(design, stage, work.language()), work.files()));
    }

    /// A scenario with a caveat may not fail on its own.
    @Override
    public Optional<String> challenge(ObjectDesign design, int stage, Judgement failed) {
        return failed.failure()
                .flatMap(failure -> FailingScenario.of(failure, failed.verdict()))
                .filter(scenario -> scenario.caveat().isEmpty())
                .flatMap(scenario -> EvidenceQuestion.of(
                        "Here's what I'd expect. Walk me through it with your classes. Does it end the same way?",
                        lines(scenario)));
    }

    private static List<String> lines(FailingScenario scenario) {
        List<String> lines = new ArrayList<>(List.of(scenario.setup()));
        lines.addAll(scenario.steps());
        lines.add(scenario.expected().text());
        return lines;
    }
}
