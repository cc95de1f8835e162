package onsite.app.study.lessons;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.context.Feature;
import onsite.app.platform.registry.ContentCheckTask;
import onsite.app.platform.registry.ContentCheckTask.Found;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.catalog.Diagnostic;
import onsite.catalog.snapshot.LoadedContent;
import onsite.catalog.yaml.ErrorSink;
import onsite.exercise.CheckDepth;
import onsite.exercise.Grader;
import onsite.exercise.Submission;
import onsite.exercise.text.HumanFormat;

/// Content check: runs every claim of a lesson or a worked design.
public record LessonVerifier(LoadedContent content, List<Feature> features, SharedProgramRunner shared) {
    /// A simulation has to hold with each of the first seeds.
    private static final int SEEDS = 3;

    public List<ContentCheckTask> checks() {
        LessonCatalog catalog = LessonCatalog.of(content);
        return Stream.concat(
                        Stream.concat(catalog.lessons().stream(), catalog.worked().stream())
                                .map(this::check),
                        ContentCheckTask.unreadable(LessonCatalog.FOLDER, catalog.diagnostics()).stream())
                .toList();
    }

    private ContentCheckTask check(Lesson lesson) {
        List<Path> uses = new ArrayList<>();
        for (LessonBlock block : LessonParser.parse(lesson, content, (_, _) -> {})) {
            if (block instanceof LessonBlock.Claim claim) {
                uses.add(
                        switch (claim) {
                            case SimulationClaim simulated -> simulated.file();
                            case JudgeClaim judged -> judged.folder();
                        });
            }
        }
        var inputs = new ContentCheckTask.Inputs(content.root().resolve(lesson.file()), LessonVerifier.class, uses);
        return new ContentCheckTask(lesson.id().text(), Optional.of(inputs), depth -> verify(lesson, depth), () -> {});
    }

    private Found verify(Lesson lesson, CheckDepth depth) throws InterruptedException {
        List<String> complaints = new ArrayList<>();
        List<String> undecided = new ArrayList<>();
        ErrorSink mistakes = into(complaints, lesson);
        List<LessonBlock> blocks = LessonParser.parse(lesson, content, mistakes);
        if (lesson.id().is(Lesson.KIND)
                && blocks.stream().filter(LessonBlock.Quiz.class::isInstance).count() != 1) {
            mistakes.at(0, "a lesson needs one check block");
        }
        int runs = 0;
        for (LessonBlock block : blocks) {
            if (block instanceof SimulationClaim claim) {
                for (int seed = 1; seed <= (depth == CheckDepth.PROOF ? SEEDS : 1); seed++, runs++) {
                    claim.mistakes(seed).forEach(sentence -> mistakes.at(claim.line(), sentence));
                }
            } else if (block instanceof JudgeClaim claim) {
                for (Submission code : claim.versions()) {
                    judge(claim, code, mistakes, into(undecided, lesson));
                    runs++;
                }
            } else if (block instanceof WatchedRun watched) {
                watched.mistake(content, shared).ifPresent(sentence -> mistakes.at(watched.line(), sentence));
                runs++;
            }
        }
        return new Found(complaints, undecided, List.of(HumanFormat.count(runs, "run")));
    }

    private static ErrorSink into(List<String> sentences, Lesson lesson) {
        return (line, sentence) -> sentences.add(new Diagnostic(Path.of(lesson.file()), line, sentence).toString());
    }

    private void judge(JudgeClaim claim, Submission code, ErrorSink mistakes, ErrorSink undecided)
            throws InterruptedException {
        Optional<Grader> grader = features.stream()
                .flatMap(feature -> feature.grader(code.exercise(), content, shared).stream())
                .findFirst();
        if (grader.isEmpty()) {
            mistakes.at(claim.line(), "Onsite can't judge " + code.exercise());
            return;
        }
        JudgeRun run = JudgeRun.of(claim, code, grader.get(), features, content);
        run.mistakes().forEach(sentence -> mistakes.at(claim.line(), sentence));
        if (run.isUndecided()) {
            undecided.at(claim.line(), "in " + code.language().label() + ", the time couldn't be measured");
        }
    }
}
