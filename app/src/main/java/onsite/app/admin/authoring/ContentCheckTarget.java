package onsite.app.admin.authoring;

import java.util.Optional;
import java.util.function.Consumer;
import onsite.app.platform.registry.ContentCheckTask;
import onsite.exercise.CheckDepth;
import onsite.exercise.ExerciseId;

/// One item of `content check`: an exercise, a package outside the catalog, or unreadable files.
///
/// @param exercise the exercise whose page must load; empty if there is no page
/// @param inputs empty if a pass can't be cached
/// @param chosen see [ContentCheckTask#chosen]
/// @param read only parses the files
record ContentCheckTarget(
        String name,
        Optional<ExerciseId> exercise,
        Optional<ContentCheckTask.Inputs> inputs,
        Runnable chosen,
        Read read,
        Run run) {

    interface Read {
        ContentCheckResult check(Consumer<String> progress) throws InterruptedException;
    }

    interface Run {
        ContentCheckResult check(CheckDepth depth, Consumer<String> progress) throws InterruptedException;
    }

    static ContentCheckTarget of(ContentCheckTask check) {
        Run run = (depth, progress) -> {
            progress.accept(check.name());
            return ContentCheckResult.of(check.run().check(depth));
        };
        return new ContentCheckTarget(
                check.name(),
                check.exercise(),
                check.inputs(),
                check.chosen(),
                progress ->
                        check.inputs().isPresent() ? ContentCheckResult.read() : run.check(CheckDepth.PROOF, progress),
                run);
    }

    boolean isProblem() {
        return inputs.filter(it -> it.prover() == ProblemChecks.class).isPresent();
    }
}
