package onsite.app.platform.registry;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;

/// A lesson, and the coding problems that build on it, one idea at a time. It's the lesson's `Practice` section.
public record LearningPath(Lesson lesson, List<Step> steps) {
    private static final int STEPS_MIN = 4;
    private static final Pattern STEP =
            Pattern.compile("(?m)^\\d+\\. \\[.+?]\\(/problems/([a-z0-9]+(?:-[a-z0-9]+)*)\\)\\. (.+)$");

    /// @param idea a sentence that says what the problem adds, without Markdown
    public record Step(ExerciseId problem, String idea) {}

    public LearningPath {
        steps = List.copyOf(steps);
    }

    /// Empty unless the lesson lists at least four problems.
    static Optional<LearningPath> of(Lesson lesson) {
        int section = lesson.markdown().lastIndexOf("\n## Practice");
        List<Step> steps = STEP.matcher(section < 0 ? "" : lesson.markdown().substring(section))
                .results()
                .map(line -> new Step(
                        ExerciseId.problem(new Slug(line.group(1))),
                        line.group(2).replaceAll("`|\\*\\b|\\b\\*", "").strip()))
                .toList();
        return steps.size() < STEPS_MIN ? Optional.empty() : Optional.of(new LearningPath(lesson, steps));
    }

    public List<ExerciseId> problems() {
        return steps.stream().map(Step::problem).toList();
    }

    /// What one of its problems adds.
    public String idea(ExerciseId problem) {
        return steps.get(problems().indexOf(problem)).idea();
    }

    public String slug() {
        return lesson.id().slug().text();
    }
}
