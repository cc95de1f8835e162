package onsite.app.exercises.codereview;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.terminal.BadInputException;
import onsite.app.platform.terminal.ExitCode;
import onsite.catalog.snapshot.LoadedContent;
import onsite.catalog.text.ErrorText;
import onsite.codebase.review.ProgramUnderReview;
import onsite.codebase.review.ProgramUnderReview.Flaw;
import onsite.exercise.Problem;
import onsite.judge.Judge;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "reviews",
        description = {
            "Runs the wrong and slow programs of problems, and lists those that make",
            "good code reviews in content/reviews.tsv."
        })
public final class ListReviewsCommand implements Callable<Integer> {
    private static final String HEAD =
            "# Written by `onsite content reviews`: a program, and an input that it fails on or how its time grows.";

    private final CommandContext context;

    @Parameters(paramLabel = "SLUG", description = "Only these problems.")
    private List<String> slugs = new ArrayList<>();

    public ListReviewsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        LoadedContent content = context.loadContent();
        List<Problem> problems = content.catalog().problems().values().stream()
                .filter(it -> slugs.isEmpty() || slugs.contains(it.slug().text()))
                .toList();
        for (String slug : slugs) {
            if (problems.stream().noneMatch(it -> it.slug().text().equals(slug))) {
                throw new BadInputException("There's no problem called " + ErrorText.quoted(slug) + ".");
            }
        }
        SortedMap<String, String> rows = ReviewProgramPool.listed(content.root());
        try (SharedProgramRunner shared = context.programRunner()) {
            for (Problem problem : problems) {
                list(shared.judge(), problem, rows);
                List<String> lines = new ArrayList<>(List.of(HEAD));
                rows.forEach((key, evidence) -> lines.add(key + "\t" + evidence));
                Files.write(content.root().resolve(ReviewProgramPool.FILE), lines);
            }
        }
        return ExitCode.DONE;
    }

    private void list(Judge judge, Problem problem, SortedMap<String, String> rows) throws InterruptedException {
        Map<String, String> known = Map.copyOf(rows);
        rows.keySet().removeIf(key -> key.startsWith(problem.id().text() + "/"));
        int before = rows.size();
        List<ProgramUnderReview> flawed = ReviewProgramFilter.readable(problem).stream()
                .filter(it -> it.flaw() != Flaw.NONE)
                .toList();
        for (ProgramUnderReview each : flawed) {
            ReviewProgramFilter.evidence(judge, problem, each, Optional.ofNullable(known.get(each.key())))
                    .ifPresent(it -> rows.put(each.key(), it));
        }
        context.out().printf("%s: %d of %d%n", problem.slug(), rows.size() - before, flawed.size());
    }
}
