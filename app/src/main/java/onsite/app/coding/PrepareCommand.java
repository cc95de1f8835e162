package onsite.app.coding;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import onsite.app.command.Surroundings;
import onsite.app.submissions.Languages;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.submissions.Submissions;
import onsite.app.terminal.BadInput;
import onsite.app.terminal.Exit;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// An internal command, run by [onsite.app.command.ProblemPreparation].
@Command(name = "prepare", hidden = true, description = "Generates the tests of problems.")
public final class PrepareCommand implements Callable<Integer> {
    private final Surroundings surroundings;

    @Parameters(paramLabel = "SLUG", arity = "1..*", description = "the most urgent first")
    private List<String> slugs = new ArrayList<>();

    @Option(names = "--lang", paramLabel = "L", required = true, description = "java, python or go")
    private String language = "";

    public PrepareCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    /// Generates the tests in this process, and blocks until they're done.
    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        Language spoken = Languages.named(language, BadInput::new);
        var finder = new ProblemFinder(surroundings);
        List<Problem> problems = slugs.stream().map(finder::bySlug).toList();
        try (SharedWorkshop shared = surroundings.workshopForOneIn(spoken)) {
            for (Problem problem : problems) {
                shared.judge().prepare(problem, spoken).get();
            }
        }
        return Exit.DONE;
    }

    /// Starts generating the tests on the server, and returns immediately.
    void begin(Submissions submissions) {
        Language spoken = Languages.named(language, BadInput::new);
        slugs.reversed().stream() // the judge starts with the newest
                .filter(Slug::isSlug)
                .forEach(slug -> submissions.prepare(ExerciseId.problem(new Slug(slug)), spoken));
    }
}
