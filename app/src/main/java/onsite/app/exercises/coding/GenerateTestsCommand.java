package onsite.app.exercises.coding;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.ProblemFinder;
import onsite.app.platform.submissions.LanguageLookup;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.submissions.SubmissionService;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// An internal command, run by [onsite.app.platform.command.BackgroundTestGeneration].
@Command(name = "prepare", hidden = true, description = "Generates the tests of problems.")
public final class GenerateTestsCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "SLUG", arity = "1..*", description = "the most urgent first")
    private List<String> slugs = new ArrayList<>();

    @Option(names = "--lang", paramLabel = "L", required = true, description = Language.IDS)
    private String language = "";

    public GenerateTestsCommand(CommandContext context) {
        this.context = context;
    }

    /// Generates the tests in this process, and blocks until they're done.
    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        Language spoken = LanguageLookup.named(language, BadInputException::new);
        var finder = new ProblemFinder(context);
        List<Problem> problems = slugs.stream().map(finder::bySlug).toList();
        try (SharedProgramRunner shared = context.runnerForOneSubmission(spoken)) {
            for (Problem problem : problems) {
                shared.judge().prepare(problem, spoken).get();
            }
        }
        return ExitCode.DONE;
    }

    /// Starts generating the tests on the server, and returns immediately.
    void begin(SubmissionService submissions) {
        Language spoken = LanguageLookup.named(language, BadInputException::new);
        slugs.reversed().stream() // the judge starts with the newest
                .filter(Slug::isSlug)
                .forEach(slug -> submissions.prepare(ExerciseId.problem(new Slug(slug)), spoken));
    }
}
