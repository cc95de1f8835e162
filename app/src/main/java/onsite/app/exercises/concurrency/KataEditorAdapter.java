package onsite.app.exercises.concurrency;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import onsite.app.platform.editor.EditorAdapter;
import onsite.app.platform.editor.EditorRequest;
import onsite.app.platform.editor.EditorView;
import onsite.app.platform.editor.StageHints;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.report.VerdictBadge;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.platform.web.FormParams;
import onsite.concurrency.Kata;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Verdict;
import onsite.localmodels.models.PretrainedModel;

/// Adapts threading katas to the shared editor.
final class KataEditorAdapter implements EditorAdapter<Kata> {
    private static final Html ADVICE = Markdown.render(
            "Onsite searches for a thread interleaving that breaks your class, and shows you the shortest one that it finds.");

    private static final ExerciseId LESSON = new ExerciseId(Lesson.KIND, new Slug("races-and-deadlocks"));

    private static Kata kata(EditorRequest<Kata> request) {
        return request.exercise().in(request.language()).orElseThrow();
    }

    /// Questions about the statement need the embedding model: keywords alone can't find the right sentence.
    @Override
    public Html statement(EditorRequest<Kata> request) {
        Kata kata = kata(request);
        String typed = FormParams.typed(request.context(), List.of("text"), 500).getOrDefault("text", "");
        // A round has its interviewer.
        boolean takesQuestions = request.attempt().round().isEmpty()
                && request.app().models().find(PretrainedModel.MEANING).isPresent();
        Optional<KataQuestion> question = takesQuestions
                ? Optional.of(KataQuestion.of(request.app().understanding(), kata, typed))
                : Optional.empty();
        Optional<Lesson> lesson = request.attempt().round().isEmpty()
                ? request.user().lessons().catalog().find(LESSON)
                : Optional.empty();
        return request.part(
                "exercises/concurrency/statement", new KataView(kata, KataStatement.passages(kata), question, lesson));
    }

    @Override
    public Optional<StageHints> guidance(Kata kata, int stage) {
        return kata.hints().isEmpty() ? Optional.empty() : Optional.of(StageHints.numbered(0, List.of(), kata.hints()));
    }

    @Override
    public List<String> forms() {
        return List.of("ask");
    }

    @Override
    public Html solution(EditorRequest<Kata> request) {
        return request.part(
                "exercises/concurrency/solution",
                new KataView(kata(request), List.of(), Optional.empty(), Optional.empty()));
    }

    @Override
    public Optional<String> starter(Kata kata, int stage, Language language) {
        return kata.in(language).map(Kata::starter);
    }

    @Override
    public EditorView.Files files(Kata kata, int stage) {
        var names = new TreeMap<String, String>();
        kata.inEachLanguage().forEach(each -> names.put(each.language().id(), each.file()));
        return new EditorView.Files.One(names);
    }

    /// Names the bug, then shows the interleaving that explains it.
    @Override
    public Report report(Kata kata, GradedSubmission graded) {
        Judgement judgement = graded.judgement();
        Optional<Failure> failure = judgement.failure();
        VerdictBadge badge = VerdictBadge.of(
                judgement.verdict(),
                switch (judgement.verdict()) {
                    case ACCEPTED -> "Thread-safe";
                    case COMPILE_ERROR ->
                        judgement.label().equals(Verdict.COMPILE_ERROR.label()) ? "Doesn't compile" : judgement.label();
                    case JUDGE_ERROR -> "Not judged";
                    default -> failure.map(Failure::test).orElse(judgement.label());
                });
        Optional<InterleavingFigure> figure = InterleavingFigure.of(judgement);
        if (figure.isPresent()) {
            String why = figure.get().table().why();
            String summary =
                    why.isEmpty() ? DisplaySanitizer.of(failure.orElseThrow().message()) : why;
            return Report.of(judgement, badge, summary, List.of(figure.get()));
        }
        String summary = judgement.verdict() == Verdict.ACCEPTED && judgement.testsTotal() > 0
                ? String.format(Locale.ROOT, "Thread orderings tried: %,d.", judgement.testsTotal())
                : "";
        return Report.of(judgement, badge, summary, List.of(Report.failure(judgement)));
    }

    @Override
    public Html advice(EditorRequest<Kata> request) {
        return ADVICE;
    }

    @Override
    public String counted() {
        return "orders";
    }

    @Override
    public boolean runsSamples() {
        return false;
    }

    @Override
    public boolean restartsWhenDue() {
        return false;
    }
}
