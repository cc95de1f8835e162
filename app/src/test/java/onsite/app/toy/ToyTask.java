package onsite.app.toy;

import java.util.List;
import java.util.Optional;
import onsite.app.editor.CodeTask;
import onsite.app.editor.EditorRequest;
import onsite.app.editor.StageGuidance;
import onsite.app.web.Html;
import onsite.app.web.Markdown;
import onsite.exercise.Language;

/// Adapts toys to the shared editor.
final class ToyTask implements CodeTask<Toy> {
    @Override
    public Html statement(EditorRequest<Toy> request) {
        return Markdown.render(request.exercise().about().statement());
    }

    @Override
    public Html solution(EditorRequest<Toy> request) {
        return Markdown.render("One line is enough: `print('hello')`.");
    }

    @Override
    public Optional<String> starter(Toy toy, int stage, Language language) {
        return Optional.of("# Be polite.");
    }

    @Override
    public Optional<StageGuidance> guidance(Toy toy, int stage) {
        List<String> hints = toy.about().hints();
        return Optional.of(new StageGuidance(List.of(), StageGuidance.numbered(0, hints)));
    }
}
