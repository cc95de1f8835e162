package onsite.app.exercises.levels;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.app.platform.lifecycle.InterviewAdapter;
import onsite.app.platform.roundkinds.FailingInputQuestion;
import onsite.catalog.LevelTask;
import onsite.exercise.InterviewerNotes.Question;
import onsite.exercise.Judgement;
import onsite.interviewer.Agenda;

/// Prepares the interviewer for tasks with levels.
final class LevelsInterviewAdapter implements InterviewAdapter<LevelTask> {
    @Override
    public Agenda agenda(LevelTask task) {
        return new Agenda(
                "This task has several levels, and each one builds on your code. Read the first, and ask me anything.",
                "How would you store the data?",
                "Go ahead and code it.",
                "Go ahead and submit it.",
                List.of(
                        "Which case is easiest to get wrong here, and how do you handle it?",
                        "What would you change before this goes to production?"));
    }

    @Override
    public List<String> statements(LevelTask task) {
        return task.levels().stream().map(level -> level.problem().statement()).toList();
    }

    @Override
    public Map<Integer, Question> clarifications(LevelTask task, int stage) {
        int first = LevelsEditorAdapter.NUMBERS_PER_LEVEL * (stage - 1);
        var questions = new TreeMap<Integer, Question>();
        task.level(stage)
                .problem()
                .interview()
                .clarifications()
                .forEach(each -> questions.put(first + questions.size(), each));
        return questions;
    }

    @Override
    public Optional<String> challenge(LevelTask task, int stage, Judgement failed) {
        return Optional.of(FailingInputQuestion.of(task.level(stage).problem().signature(), failed)
                .question());
    }
}
