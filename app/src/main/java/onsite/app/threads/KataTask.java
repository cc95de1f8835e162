package onsite.app.threads;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import onsite.app.editor.CodeTask;
import onsite.app.editor.EditorRequest;
import onsite.app.editor.EditorView;
import onsite.app.practice.ExerciseRegistry;
import onsite.app.store.StoredSubmission;
import onsite.app.web.FormParams;
import onsite.app.web.Html;
import onsite.app.web.Markdown;
import onsite.exercise.Language;
import onsite.explorer.Kata;
import onsite.listening.models.Model;

/// Adapts threading katas to the shared editor.
final class KataTask implements CodeTask<Kata> {
    private static final Html ADVICE = Markdown.render(
            "Onsite searches for a thread interleaving that breaks your class, and shows you the shortest one that it finds.");

    private static Kata kata(EditorRequest<Kata> request) {
        return request.exercise().in(request.language()).orElseThrow();
    }

    /// Questions about the statement need the embedding model: keywords alone can't find the right sentence.
    @Override
    public Html statement(EditorRequest<Kata> request) {
        Kata kata = kata(request);
        String typed = FormParams.typed(request.context(), List.of("text"), 500).getOrDefault("text", "");
        Optional<KataQuestion> question = request.app()
                .models()
                .find(Model.MEANING)
                .map(_ -> KataQuestion.of(request.app().understanding(), kata, typed));
        return request.part("threads/statement", new KataView(kata, KataStatement.passages(kata), question));
    }

    @Override
    public List<String> forms() {
        return List.of("ask");
    }

    @Override
    public Html solution(EditorRequest<Kata> request) {
        return request.part("threads/solution", new KataView(kata(request), List.of(), Optional.empty()));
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

    @Override
    public Html report(EditorRequest<Kata> request, StoredSubmission stored) {
        String address = ExerciseRegistry.address(stored.submission().exercise());
        return request.part("threads/report", KataReport.of(stored, address, request.isAwaited(stored), request::next));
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
