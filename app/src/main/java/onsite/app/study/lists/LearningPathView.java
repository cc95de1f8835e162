package onsite.app.study.lists;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.practice.LessonProgress;
import onsite.app.platform.problemlists.SearchExcerpt;
import onsite.app.platform.registry.LearningPath;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.schedule.StoredInterviewTarget;

/// One learning path on the page of coding problems, with links to the others.
///
/// @param readFirst the unread lessons that it builds on
/// @param problems each with the idea that it adds
/// @param open whether its fold is
public record LearningPathView(
        LearningPath path,
        List<Lesson> readFirst,
        boolean lessonFinished,
        List<ExerciseListItem> problems,
        List<LearningPath> all,
        boolean open) {

    /// The path that was asked for, or else that of the next problem, or else the first unfinished one.
    ///
    /// @param asked a lesson's slug; may be empty
    static Optional<LearningPathView> of(
            UserContext user,
            LessonProgress lessons,
            ExerciseProgress progress,
            Optional<Recommendation> next,
            String asked) {
        List<LearningPath> all = lessons.catalog().paths();
        Optional<LearningPath> chosen = first(all, path -> path.slug().equals(asked));
        Optional<LearningPath> ofNext =
                next.flatMap(it -> first(all, path -> path.problems().stream().anyMatch(it::is)));
        boolean open = chosen.isPresent()
                || user.practice()
                        .target()
                        .filter(StoredInterviewTarget::followsPaths)
                        .isPresent();
        return chosen.or(() -> ofNext)
                .or(() -> first(all, path -> !path.problems().stream().allMatch(progress.remembered()::isDone)))
                .or(() -> all.stream().findFirst())
                .map(path -> new LearningPathView(
                        path,
                        lessons.neededBefore(path.lesson()),
                        lessons.isFinished(path.lesson()),
                        items(path, user, progress),
                        all,
                        open))
                .filter(view -> !view.problems.isEmpty());
    }

    private static Optional<LearningPath> first(List<LearningPath> paths, Predicate<LearningPath> wanted) {
        return paths.stream().filter(wanted).findFirst();
    }

    private static List<ExerciseListItem> items(LearningPath path, UserContext user, ExerciseProgress progress) {
        return path.steps().stream()
                .flatMap(step -> user
                        .exercises()
                        .find(step.problem())
                        .map(problem ->
                                progress.item(problem, Optional.empty()).quoting(SearchExcerpt.plain(step.idea())))
                        .stream())
                .toList();
    }

    public String tally() {
        return problems.stream().filter(ExerciseListItem::done).count() + " of " + problems.size();
    }
}
