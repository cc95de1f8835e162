package onsite.app.lab;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.editor.StagedAttempt;
import onsite.app.web.Html;
import onsite.app.web.Markdown;
import onsite.app.web.StatementSection;
import onsite.exercise.Language;
import onsite.labs.Lab;
import onsite.labs.Stage;

/// The view model of one lab stage in the editor, in one language.
///
/// @param title the interviewer's prompt
public record LabView(
        int stage,
        List<StagedAttempt.Part> parts,
        String title,
        List<StatementSection> statement,
        Language language,
        Html world) {
    private static final Pattern SOLUTIONS = Pattern.compile("```solutions\nstage-(\\d)/[^`]*```");

    /// @param reveal the POST URL that reveals the material on later stages
    /// @param rest the editorial and the interview questions; empty until they're unlocked
    public record Solution(
            int stage,
            Language language,
            String source,
            List<Stage.Alternative> alternatives,
            List<Stage.Broken> broken,
            String reveal,
            Optional<Html> rest) {

        static Solution of(LabStageRef task, Language language, String reveal, boolean whole) {
            String interview = task.lab().interview().replaceFirst("\\A# .*", "");
            return new Solution(
                    task.number(),
                    language,
                    Objects.requireNonNull(task.stage().solutions().get(language))
                            .text(),
                    task.stage().alternatives(),
                    task.stage().broken(),
                    reveal,
                    whole
                            ? Optional.of(Markdown.render(editorial(task.lab(), language) + "\n\n" + interview))
                            : Optional.empty());
        }

        /// The editorial, with each `solutions` block replaced by that stage's code.
        private static String editorial(Lab lab, Language language) {
            return SOLUTIONS.matcher(lab.editorial()).replaceAll(found -> {
                Stage stage = lab.stages().get(Integer.parseInt(found.group(1)) - 1);
                String code =
                        Objects.requireNonNull(stage.solutions().get(language)).text();
                return Matcher.quoteReplacement("```" + language.id() + "\n" + code.strip() + "\n```");
            });
        }
    }

    static LabView of(LabStageRef task, StagedAttempt attempt, Language language) {
        return new LabView(
                task.number(),
                attempt.parts(),
                task.stage().title(),
                StatementSection.of(task.stage().statement()),
                language,
                Markdown.render(
                        WorldApiReference.in(language, task.stage().rules().isStorageLab())));
    }
}
