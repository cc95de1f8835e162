package onsite.app.exercises.coding;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;
import onsite.app.platform.command.BackgroundTestGeneration;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.ProblemFinder;
import onsite.app.platform.context.CliAdapter;
import onsite.app.platform.submissions.LanguageLookup;
import onsite.app.platform.text.BadInputException;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.runner.sandbox.ShellQuoting;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "start",
        description = "Creates starter code for a problem, or for another exercise that you solve in code.")
public final class StartCommand implements Runnable {
    private final CommandContext context;

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(
            paramLabel = "SLUG",
            description = "the problem, or a name such as levels:stockroom, object:chat or squash:letters")
    private String slug = "";

    @Option(names = "--lang", paramLabel = "L", description = Language.IDS + "; not needed for a bug squash or SQL")
    private String language = "";

    @Option(names = "--dir", paramLabel = "D", description = "the folder; by default, a new one named SLUG")
    private @Nullable Path directory;

    @Option(
            names = "--stage",
            paramLabel = "N",
            description = "of an object design or a task with levels: adds its files to your folder")
    private int stage = 1;

    public StartCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        Optional<ExerciseIdArgument> other = ExerciseIdArgument.named(context, slug);
        if (other.isPresent()) {
            CliAdapter exercise = other.get().text().orElseThrow(this::unknown);
            Language spoken = spoken(exercise.language());
            LanguageLookup.requireOffered(exercise.id(), spoken, BadInputException::new);
            if (stage == 1) {
                start(exercise, spoken);
            } else {
                advance(exercise, spoken);
            }
        } else if (stage != 1) {
            throw withoutHandout();
        } else {
            Language spoken = spoken(Optional.empty());
            Problem problem = new ProblemFinder(context).bySlug(slug);
            start(problem, spoken);
            new BackgroundTestGeneration(List.of(problem.slug()), spoken).begin(context);
        }
    }

    /// @param only the exercise's language, if it has just one
    private Language spoken(Optional<Language> only) {
        if (language.isEmpty() || only.map(Language::id).equals(Optional.of(language))) {
            return only.orElseThrow(() -> new ParameterException(
                    Objects.requireNonNull(spec).commandLine(), "Missing required option: '--lang=L'"));
        }
        Language named = LanguageLookup.named(language, BadInputException::new);
        if (only.isPresent() && only.get() != named) {
            throw new BadInputException(slug + " is in " + only.get().label() + ". Leave out --lang.");
        }
        return named;
    }

    private BadInputException unknown() {
        return new BadInputException("Onsite has no starter code for " + slug + ". Some exercises, such as katas, only"
                + " start in the browser. To check the name, run ./onsite problems WORDS.");
    }

    private void start(Problem problem, Language spoken) {
        Path folder = folder(slug);
        Path file = folder.resolve(spoken.fileName());
        var project = new IdeProject(problem, spoken);
        write(file, project.solution());
        var kept = new ArrayList<String>();
        project.files().forEach((name, text) -> {
            if (Files.exists(folder.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                kept.add(name);
            } else {
                write(folder.resolve(name), text);
            }
        });
        tell(file, problem.name(), spoken, judging(file, isFoundFromFolder(slug) ? "" : "--problem " + slug + " "));
        String ide = spoken == Language.CPP ? "CLion" : "IntelliJ";
        context.out().println();
        context.out()
                .println("To debug the examples, open %s in VS Code or %s, and run \"Examples\"."
                        .formatted(folder, ide));
        if (!kept.isEmpty()) {
            context.out()
                    .println("Kept what was already there, which may not fit this solution: " + String.join(", ", kept)
                            + ".");
        }
    }

    private void start(CliAdapter exercise, Language spoken) {
        String name = exercise.id().slug().text();
        Path folder = folder(name);
        SortedMap<String, String> files = exercise.starter(spoken);
        for (String each : files.keySet()) {
            if (Files.exists(folder.resolve(each))) {
                throw taken(folder.resolve(each).toString());
            }
        }
        files.forEach((each, text) -> write(folder.resolve(each), text));
        Path file = files.size() == 1 ? folder.resolve(files.firstKey()) : folder;
        Path task = exercise.statement(1);
        String which = isFoundFromFolder(name) ? "" : "--problem " + exercise.id() + " ";
        List<String> own = exercise.commands(folder);
        tell(
                file,
                exercise.name(),
                spoken,
                own.isEmpty() ? judging(file, which + (exercise.stages() > 1 ? "--stage 1 " : "")) : own);
        context.out().println();
        context.out().println("Read the task: " + (files.containsKey(task.toString()) ? folder.resolve(task) : task));
    }

    private BadInputException withoutHandout() {
        return new BadInputException("This exercise gets no new files at later stages. Leave out --stage.");
    }

    /// Adds a later stage's files. Only overwrites unmodified files from an earlier stage.
    private void advance(CliAdapter exercise, Language spoken) {
        if (exercise.handout(spoken, 1).isEmpty()) {
            throw withoutHandout();
        }
        ExerciseIdArgument.at(exercise, stage);
        String name = exercise.id().slug().text();
        Path folder = folder(name);
        if (exercise.starter(spoken).keySet().stream()
                .noneMatch(each -> each.endsWith("." + spoken.extension()) && Files.exists(folder.resolve(each)))) {
            throw new BadInputException(
                    "There's no earlier stage in %s in %s. Name your folder with --dir, or leave out --stage to begin."
                            .formatted(spoken.label(), folder));
        }
        SortedMap<String, String> files = exercise.handout(spoken, stage);
        Path own = folder.resolve(spoken.fileName());
        boolean extended;
        try {
            for (String each : files.keySet()) {
                Path file = folder.resolve(each);
                if (Files.exists(file) && !isHandedOut(exercise, spoken, each, Files.readString(file))) {
                    throw new BadInputException(
                            "Stage %d would replace %s, which you wrote or changed. Move it away first."
                                    .formatted(stage, file));
                }
            }
            for (var each : files.entrySet()) {
                Files.writeString(folder.resolve(each.getKey()), each.getValue());
            }
            extended = Files.isRegularFile(own) && carryForward(exercise, spoken, own);
        } catch (IOException e) {
            throw new BadInputException(folder + " can't be updated: " + e.getMessage() + ".", e);
        }
        String which = isFoundFromFolder(name) ? "" : "--problem " + exercise.id() + " ";
        var out = context.out();
        out.println("Updated the interviewer's files in %s for stage %d.".formatted(folder, stage));
        if (extended) {
            out.println("Added the new methods to " + own + ".");
        }
        out.println();
        out.println("  ./onsite judge %s--stage %d %s    judges it"
                .formatted(which, stage, ShellQuoting.quote(folder.toString())));
        out.println();
        out.println("Read the task: " + folder.resolve(exercise.statement(stage)));
    }

    /// Returns whether the file changed.
    private boolean carryForward(CliAdapter exercise, Language spoken, Path file) throws IOException {
        String before = Files.readString(file);
        String after = exercise.carriedForward(before, spoken, stage);
        if (!after.equals(before)) {
            Files.writeString(file, after);
        }
        return !after.equals(before);
    }

    private static boolean isHandedOut(CliAdapter exercise, Language spoken, String name, String text) {
        return IntStream.rangeClosed(1, exercise.stages())
                .anyMatch(number -> text.equals(exercise.handout(spoken, number).get(name)));
    }

    private Path folder(String usual) {
        return Optional.ofNullable(directory).orElse(Path.of(usual));
    }

    private boolean isFoundFromFolder(String usual) {
        return String.valueOf(folder(usual).toAbsolutePath().normalize().getFileName())
                .equals(usual);
    }

    /// @param which the options that `judge` needs
    private static List<String> judging(Path file, String which) {
        String word = ShellQuoting.quote(file.toString());
        return List.of(
                "./onsite judge " + which + word + "    judges it",
                "./onsite watch " + which + word + "    judges it every time you save",
                "./onsite submit " + which + word + "    judges it, and counts it toward your plan");
    }

    private void tell(Path file, String name, Language spoken, List<String> commands) {
        var out = context.out();
        out.println("Wrote %s: starter code for %s in %s.".formatted(file, name, spoken.label()));
        out.println();
        commands.forEach(command -> out.println("  " + command));
    }

    private static BadInputException taken(String file) {
        return new BadInputException(
                file + " already exists. Choose another folder with --dir, or move the file away.");
    }

    private static void write(Path file, String text) {
        try {
            Path folder = file.toAbsolutePath().getParent();
            if (folder != null) {
                Files.createDirectories(folder);
            }
            Files.writeString(file, text, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        } catch (FileAlreadyExistsException e) {
            throw taken(e.getFile());
        } catch (IOException e) {
            throw new BadInputException(file + " can't be written: " + e.getMessage() + ".", e);
        }
    }
}
