package onsite.app.exercises.labs;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.platform.editor.EditorRequest;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.labs.Lab;
import onsite.labs.LabStage;

/// The view model of one lab stage in the editor, in one language.
public record LabView(EditorRequest<Lab> request) {
    private static final Pattern SOLUTIONS = Pattern.compile("```solutions\nstage-(\\d)/[^`]*```");

    public LabStage stage() {
        return request.exercise().stages().get(request.stage() - 1);
    }

    public Html world() {
        return Markdown.render(WorldApiReference.in(
                request.language(), stage().rules().settings().isStorageLab()));
    }

    /// @param number of a stage, 1-based
    public String solution(int number) {
        LabStage stage = request.exercise().stages().get(number - 1);
        return Objects.requireNonNull(stage.solutions().get(request.language())).text();
    }

    /// The editorial, with each `solutions` block replaced by that stage's code, and the interview questions. Empty
    /// until they're unlocked.
    public Optional<Html> editorial() {
        if (!request.solved() && !request.revealed().editorial()) {
            return Optional.empty();
        }
        Lab lab = request.exercise();
        String editorial = SOLUTIONS.matcher(lab.editorial()).replaceAll(found -> {
            String code = solution(Integer.parseInt(found.group(1))).strip();
            return Matcher.quoteReplacement("```" + request.language().id() + "\n" + code + "\n```");
        });
        return Optional.of(Markdown.render(editorial + "\n\n" + lab.interview().replaceFirst("\\A# .*", "")));
    }
}
