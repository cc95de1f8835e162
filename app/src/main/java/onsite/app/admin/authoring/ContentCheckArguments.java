package onsite.app.admin.authoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.ProblemFinder;
import onsite.app.platform.registry.ContentCheckTask;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.BadInputException;
import onsite.app.study.lessons.LessonVerifier;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import org.jspecify.annotations.Nullable;

/// Finds the exercises that the arguments of `content check` name.
final class ContentCheckArguments {
    private static final String ALL_PROBLEMS = ExerciseId.PROBLEM + ":";

    private final CommandContext context;
    private final SharedProgramRunner shared;
    private final ProblemChecks problems;

    /// Read on first use: checking one problem shouldn't wait for the other types.
    private @Nullable List<ContentCheckTask> others;

    ContentCheckArguments(CommandContext context, SharedProgramRunner shared, boolean mutants) {
        this.context = context;
        this.shared = shared;
        this.problems = new ProblemChecks(context, shared, mutants);
    }

    /// Problems come first.
    ///
    /// @param names such as `two-sum`, `object:parking-lot`, `parking-lot`, `squash:` for a whole
    ///   type, or a folder; empty for all
    /// @throws BadInputException if a name matches nothing
    List<ContentCheckTarget> of(List<String> names) {
        var folders = new ArrayList<Path>(names.isEmpty() ? allProblems() : List.of());
        var checks = new ArrayList<ContentCheckTask>(names.isEmpty() ? others() : List.of());
        for (String name : names) {
            Optional<Path> folder = folder(name);
            if (name.equals(ALL_PROBLEMS)) {
                folders.addAll(allProblems());
            } else if (folder.isPresent()) {
                otherIn(folder.get()).ifPresentOrElse(checks::add, () -> folders.add(folder.get()));
            } else {
                checks.addAll(named(name));
            }
        }
        return Stream.concat(folders.stream().map(problems::of), checks.stream().map(ContentCheckTarget::of))
                .toList();
    }

    private List<ContentCheckTask> others() {
        if (others == null) {
            LoadedContent content = LoadedContent.read(context.content());
            others = Stream.concat(
                            context.features().stream().flatMap(feature -> feature.checks(content, shared).stream()),
                            new LessonVerifier(content, context.features(), shared).checks().stream())
                    .toList();
        }
        return others;
    }

    private Optional<ContentCheckTask> otherIn(Path folder) {
        return Files.exists(folder.resolve("problem.yaml"))
                ? Optional.empty()
                : others().stream()
                        .filter(check -> check.inputs()
                                .filter(it -> isSame(it.folder(), folder))
                                .isPresent())
                        .findFirst();
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException _) {
            return false;
        }
    }

    /// Resolves a name to checks. A prefix such as `squash:` selects every exercise of that type, plus the check of
    /// its shared files.
    private List<ContentCheckTask> named(String name) {
        List<ContentCheckTask> type = others().stream()
                .filter(each -> name.endsWith(":") && (each.name() + ":").startsWith(name))
                .toList();
        return type.isEmpty() ? List.of(other(name)) : type;
    }

    private ContentCheckTask other(String name) {
        return others().stream()
                .filter(each -> each.name().equals(name) || each.name().endsWith(":" + name))
                .findFirst()
                .orElseThrow(() -> {
                    new ProblemFinder(context).bySlug(name);
                    return new BadInputException("There is no package " + name + ".");
                });
    }

    private List<Path> allProblems() {
        context.catalog();
        try (Stream<Path> entries = Files.list(context.content().resolve("problems"))) {
            return entries.filter(Files::isDirectory).sorted().toList();
        } catch (IOException e) {
            throw new BadInputException("The content can't be read: " + e.getMessage() + ".", e);
        }
    }

    /// Empty if the name is neither a problem's slug nor a folder.
    private Optional<Path> folder(String name) {
        Path inCatalog = context.content().resolve("problems").resolve(name);
        if (Slug.isSlug(name) && Files.isDirectory(inCatalog)) {
            return Optional.of(inCatalog);
        }
        Path folder = Path.of(name);
        return Files.isDirectory(folder) ? Optional.of(folder.toAbsolutePath().normalize()) : Optional.empty();
    }
}
