package onsite.app.exercises.codereview;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import onsite.app.platform.registry.ContentCheckTask;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.codebase.change.ChangeCatalog;
import onsite.codebase.change.ChangeCheck;
import onsite.codebase.change.ChangeGrader;
import onsite.codebase.change.CommentProver;
import onsite.codebase.change.PullRequest;
import onsite.exercise.text.HumanFormat;

/// The part of `content check` for `content/changes`.
final class ChangeChecks {
    private ChangeChecks() {}

    static List<ContentCheckTask> of(Path content, SharedProgramRunner shared) {
        ChangeCatalog catalog = ChangeCatalog.read(content);
        List<ContentCheckTask> checks = new ArrayList<>();
        catalog.all().stream()
                .collect(Collectors.groupingBy(PullRequest::slug, TreeMap::new, Collectors.toList()))
                .forEach((slug, editions) -> {
                    var inputs = new ContentCheckTask.Inputs(
                            content.resolve(ChangeCatalog.FOLDER).resolve(slug), ChangeChecks.class);
                    checks.add(new ContentCheckTask(
                            "change:" + slug,
                            Optional.of(ExerciseRegistry.CODE_REVIEW),
                            Optional.of(inputs),
                            _ -> check(editions, shared),
                            () -> {}));
                });
        ContentCheckTask.unreadable(ChangeCatalog.FOLDER, catalog.diagnostics()).ifPresent(checks::add);
        return checks;
    }

    private static ContentCheckTask.Found check(List<PullRequest> editions, SharedProgramRunner shared)
            throws InterruptedException {
        List<String> mistakes = new ArrayList<>();
        for (PullRequest change : editions) {
            try {
                var prover = new CommentProver(change, ExerciseRegistry.CODE_REVIEW, new ChangeGrader(shared::runner));
                mistakes.addAll(new ChangeCheck(prover).mistakes());
            } catch (CommentProver.NotRun e) {
                mistakes.add("It can't be run in " + change.language().label() + ": " + e.getMessage());
            }
        }
        String faults = HumanFormat.count(editions.getFirst().faults().size(), "fault");
        return new ContentCheckTask.Found(
                mistakes, List.of(faults + " in " + HumanFormat.count(editions.size(), "language")));
    }
}
