package onsite.app.mock;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.rounds.RoundExerciseState;
import onsite.app.rounds.RoundState;
import onsite.app.store.Draft;
import onsite.app.store.StoredSubmission;
import onsite.app.submissions.InitialEditorCode;
import onsite.app.submissions.InputFormatHelp;
import onsite.app.submissions.ProblemStatement;
import onsite.app.submissions.VerdictBadge;
import onsite.catalog.InputNotation;
import onsite.coach.mock.TargetComplexity;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.interview.RoundType;
import onsite.workshop.language.StarterCode;

/// Builds the [CodingView] of a problem in a round.
record CodingViewBuilder(MockUserContext mock) {
    /// @return empty if the item isn't a coding problem, or is no longer in the catalog
    Optional<CodingView> view(RoundState round, RoundExerciseState item) {
        return mock.problem(item).map(problem -> view(round, item, problem));
    }

    private CodingView view(RoundState round, RoundExerciseState item, Problem problem) {
        boolean debugging = item.plan().type() == RoundType.DEBUGGING;
        List<Draft> drafts = mock.sessions().codes(round, item);
        List<InitialEditorCode> codes = codes(problem, drafts, debugging);
        List<StoredSubmission> runs = runs(item);
        return new CodingView(
                problem.slug().text(),
                problem.name(),
                ProblemStatement.of(problem, ClarifyingQuestions.statement(problem)),
                problem.interview().hints().size() - item.hints().size(),
                item.approach(),
                runs.isEmpty() && new ScriptedInterviewerReplies(problem, item).doubts(),
                item.stage() == InterviewConversation.COMPLEXITY && item.plan().type() == RoundType.CODING,
                item.complexity(),
                item.tests().stream()
                        .map(test -> new CodingView.OwnTest(
                                InputNotation.showInput(problem.signature(), test.input()), test.expected()))
                        .toList(),
                InputFormatHelp.of(problem.signature()),
                sampleInput(problem),
                problem.complexity().sizeMeans(),
                TargetComplexity.of(problem).perCall(),
                codes,
                language(drafts, codes),
                runs.stream().map(this::run).toList(),
                runs.stream().findFirst().map(r -> mock.app().results().view(r, Optional.of(problem))));
    }

    /// The first example's input; empty without one.
    static String sampleInput(Problem problem) {
        return problem.examples().isEmpty()
                ? ""
                : InputNotation.showInput(
                        problem.signature(), problem.examples().getFirst().input());
    }

    private List<StoredSubmission> runs(RoundExerciseState item) {
        return item.sent()
                .flatMap(sent -> mock.user().journal().history().find(sent.id()).stream())
                .sorted(Comparator.comparing(StoredSubmission::at).reversed())
                .toList();
    }

    private CodingView.Run run(StoredSubmission stored) {
        return new CodingView.Run(
                stored.id().text(),
                stored.counts() ? "Submission" : "Test run",
                stored.judgement().map(Judgement::verdict).map(VerdictBadge::of).orElse(VerdictBadge.WAITING));
    }

    private List<InitialEditorCode> codes(Problem problem, List<Draft> drafts, boolean debugging) {
        List<InitialEditorCode> codes = new ArrayList<>();
        for (Language language : Language.values()) {
            Optional<String> broken = debugging ? withAMistake(problem, language) : Optional.empty();
            codes.add(InitialEditorCode.of(
                    language,
                    mock.mocks().available().test(language),
                    broken.orElseGet(() -> StarterCode.of(problem.signature(), language)),
                    drafts.stream()
                            .filter(draft -> draft.editor().language() == language)
                            .findFirst()));
        }
        return codes;
    }

    /// The buggy starter code for a debugging round: the package's first wrong answer, without its leading
    /// comments, which describe the bug.
    private static Optional<String> withAMistake(Problem problem, Language language) {
        Path folder = problem.directory().resolve("submissions").resolve("wrong_answer");
        if (!Files.isDirectory(folder)) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.list(folder)) {
            Optional<Path> first = files.filter(f -> f.toString().endsWith("." + language.extension()))
                    .sorted()
                    .findFirst();
            return first.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Files.readString(first.get())
                            .lines()
                            .dropWhile(line -> line.isBlank() || line.startsWith("//") || line.startsWith("#"))
                            .collect(Collectors.joining("\n", "", "\n")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The language of the latest draft; otherwise the candidate's usual one; otherwise any that's installed.
    private String language(List<Draft> drafts, List<InitialEditorCode> codes) {
        return drafts.stream()
                .findFirst()
                .map(draft -> draft.editor().language().id())
                .or(() -> mock.user()
                        .usualLanguage()
                        .filter(mock.mocks().available())
                        .map(Language::id))
                .or(() -> codes.stream()
                        .filter(InitialEditorCode::available)
                        .map(InitialEditorCode::language)
                        .findFirst())
                .orElse(Language.JAVA.id());
    }
}
