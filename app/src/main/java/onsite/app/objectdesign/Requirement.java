package onsite.app.objectdesign;

import java.util.List;
import onsite.app.web.Html;
import onsite.app.web.Markdown;
import onsite.app.web.Passage;
import onsite.objects.DesignStage;

/// What the interviewer asks for at one stage.
///
/// @param title in the interviewer's words
/// @param text the rest of what they say
/// @param blocks examples, and what else candidates need to know
public record Requirement(String title, Html text, List<Passage> blocks) {
    public Requirement {
        blocks = List.copyOf(blocks);
    }

    static Requirement of(DesignStage stage) {
        return new Requirement(stage.title(), Markdown.render(said(stage)), Passage.of(rest(stage)));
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

    /// What the interviewer says, as Markdown.
    static String asked(DesignStage stage) {
        return stage.title() + "\n\n" + said(stage).strip();
    }
}
