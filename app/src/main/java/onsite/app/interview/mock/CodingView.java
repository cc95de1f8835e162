package onsite.app.interview.mock;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.html.Html;
import onsite.app.platform.report.InputFormatHelp;
import onsite.app.platform.report.ProblemStatement;
import onsite.app.platform.report.SubmissionResultView;
import onsite.app.platform.report.VerdictBadge;
import onsite.app.platform.roundkinds.ClarifyingQuestions;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.Draft;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.submissions.InitialEditorCode;
import onsite.catalog.InputNotation;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;
import onsite.exercise.interview.RoundType;
import onsite.runner.language.StarterCode;

/// The view model of a coding problem in a mock round.
///
/// @param drafts most recently edited first
/// @param sent the runs and submissions, newest first
public record CodingView(
        MockUserContext mock,
        RoundExerciseState item,
        Problem problem,
        List<Draft> drafts,
        List<StoredSubmission> sent) {
    private static final String FOLLOW_UPS = "(?m)^## Follow-up";

    /// @param input in the notation of the examples
    public record OwnTest(String input, String expected, String trace) {}

    public record Run(String id, String title, VerdictBadge verdict) {}

    /// The editor's configuration, as JSON that's safe inside a script element.
    public Html json(String session, int item) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("session", session)
                .put("item", item)
                .put("assessed", this.item.plan().assessed())
                .put("slug", problem.slug().text())
                .put("language", language());
        json.put("submitted", judgedCode().orElse(null));
        return InitialEditorCode.script(json, codes());
    }

    /// @return empty if the item isn't a coding problem, or is no longer in the catalog
    public static Optional<CodingView> of(MockUserContext mock, RoundState round, RoundExerciseState item) {
        Stream<RoundExerciseState.Sent> visible = item.plan().traced() ? item.submissions().stream() : item.sent();
        List<StoredSubmission> sent = visible.flatMap(each -> mock.user().journal().history().find(each.id()).stream())
                .sorted(Comparator.comparing(StoredSubmission::at).reversed())
                .toList();
        List<Draft> drafts = mock.sessions().codes(round, item);
        return mock.problem(item).map(problem -> new CodingView(mock, item, problem, drafts, sent));
    }

    /// Without the constraints if there's an interviewer, because the candidate has to ask for them.
    public ProblemStatement statement() {
        return item.plan().assessed()
                ? ProblemStatement.of(problem, problem.statement().split(FOLLOW_UPS, 2)[0])
                : ProblemStatement.of(problem, ClarifyingQuestions.statement(problem));
    }

    /// Ignores whitespace, because the editor indents the starter code as the candidate likes it.
    boolean isStarter(Draft draft) {
        String typed = draft.text().source().replaceAll("\\s", "");
        return codes().stream()
                .anyMatch(code -> code.starter().replaceAll("\\s", "").equals(typed));
    }

    public List<OwnTest> tests() {
        return item.tests().stream()
                .map(test -> new OwnTest(
                        InputNotation.showInput(problem.signature(), test.input()), test.expected(), test.trace()))
                .toList();
    }

    /// Whether tests are traced by hand, because code can't be run.
    public boolean isTraced() {
        return item.plan().traced();
    }

    /// How to write an input; empty if the sample says enough.
    public String inputHelp() {
        return InputFormatHelp.of(problem.signature());
    }

    /// The result of the newest run or submission.
    public Optional<SubmissionResultView> result() {
        return sent.stream()
                .findFirst()
                .map(run -> mock.app().results().view(withoutMeasurements(run), Optional.of(problem)));
    }

    /// What an online assessment shows instead of [#result], if that has hidden tests.
    public Optional<AssessedSubmissionView> assessed() {
        return sent.stream()
                .findFirst()
                .filter(run -> item.plan().assessed())
                .flatMap(run ->
                        AssessedSubmissionView.of(run, problem, mock.app().results()));
    }

    /// The code that [#result] is for.
    private Optional<String> judgedCode() {
        return sent.stream()
                .flatMap(run -> run.submission().files().values().stream())
                .findFirst();
    }

    /// They would answer the interviewer's question about the complexity. The debrief has them.
    private static StoredSubmission withoutMeasurements(StoredSubmission run) {
        Optional<StoredSubmission.Judged> judged = run.judged()
                .map(it -> new StoredSubmission.Judged(
                        it.judgement().withoutComplexity(),
                        it.at(),
                        it.explained() || it.judgement().verdict() == Verdict.ACCEPTED));
        return new StoredSubmission(
                run.id(), run.submission().withStatedTime(Optional.empty()), run.scope(), run.at(), run.owed(), judged);
    }

    /// The first example's input; empty without one.
    public static String sampleInput(Problem problem) {
        return problem.examples().isEmpty()
                ? ""
                : InputNotation.showInput(
                        problem.signature(), problem.examples().getFirst().input());
    }

    public List<Run> runs() {
        return sent.stream()
                .map(run -> new Run(
                        run.id().text(),
                        run.counts() ? "Submission" : "Test run",
                        run.judgement()
                                .map(Judgement::verdict)
                                .map(VerdictBadge::of)
                                .orElse(VerdictBadge.WAITING)))
                .toList();
    }

    public List<InitialEditorCode> codes() {
        boolean debugging = item.plan().type() == RoundType.DEBUGGING;
        List<InitialEditorCode> codes = new ArrayList<>();
        for (Language language : Language.PROGRAMMING) {
            Optional<String> broken = debugging ? BuggyStarter.of(problem, language) : Optional.empty();
            codes.add(InitialEditorCode.of(
                    language,
                    mock.mocks().available().test(language),
                    broken.orElseGet(() -> StarterCode.of(problem, language)),
                    drafts.stream()
                            .filter(draft -> draft.language() == language)
                            .findFirst()));
        }
        return codes;
    }

    /// The language of the latest draft; otherwise the candidate's usual one; otherwise any that's installed.
    public String language() {
        return drafts.stream()
                .findFirst()
                .map(draft -> draft.language().id())
                .or(() -> mock.user()
                        .usualLanguage()
                        .filter(mock.mocks().available())
                        .map(Language::id))
                .or(() -> codes().stream()
                        .filter(InitialEditorCode::available)
                        .map(InitialEditorCode::language)
                        .findFirst())
                .orElse(Language.JAVA.id());
    }
}
