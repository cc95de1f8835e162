package onsite.app.objectdesign;

import java.util.List;
import onsite.app.web.Html;
import onsite.app.web.Markdown;
import onsite.app.web.StatementSection;
import onsite.objects.DesignStage;

/// The interviewer's requirement for one stage.
///
/// @param title in the interviewer's words
/// @param text the rest of the prompt
/// @param blocks examples and other details
public record StageRequirement(String title, Html text, List<StatementSection> blocks) {
    public StageRequirement {
        blocks = List.copyOf(blocks);
    }

    static StageRequirement of(DesignStage stage) {
        return new StageRequirement(stage.title(), Markdown.render(said(stage)), StatementSection.of(rest(stage)));
    }

    /// Everything before the first heading.
    private static String said(DesignStage stage) {
        return stage.statement().substring(0, heading(stage));
    }

    private static String rest(DesignStage stage) {
        return stage.statement().substring(heading(stage));
    }

    private static int heading(DesignStage stage) {
        int at = ("\n" + stage.statement()).indexOf("\n## ");
        return at < 0 ? stage.statement().length() : at;
    }

    /// The interviewer's prompt, as Markdown.
    static String asked(DesignStage stage) {
        return stage.title() + "\n\n" + said(stage).strip();
    }
}
