package onsite.app.platform.answers;

import onsite.app.platform.html.Html;
import onsite.catalog.interview.StoryExample;
import onsite.exercise.interview.Level;

/// The levels at which a worked design or a story's theme answers its hardest question.
public enum AnswerLevel {
    MID("mid-level"),
    SENIOR("senior"),
    STAFF("staff");

    private final String word;

    AnswerLevel(String word) {
        this.word = word;
    }

    /// The next one up. Staff has none, and gets its own.
    public static AnswerLevel above(Level level) {
        return switch (level) {
            case JUNIOR -> MID;
            case MID -> SENIOR;
            case SENIOR, STAFF -> STAFF;
        };
    }

    /// Gives the headings of a worked design's answers their [#anchor].
    public static Html withAnchors(Html prose) {
        String html = prose.text();
        for (AnswerLevel level : values()) {
            html = html.replace(
                    "<h3>" + level.heading() + "<", "<h3 id=\"" + level.anchor() + "\">" + level.heading() + "<");
        }
        return new Html(html);
    }

    public String heading() {
        return "A " + word + " answer";
    }

    public String anchor() {
        return word + "-answer";
    }

    /// The text of a link to it.
    public String invitation() {
        return "See what a " + word + " answer sounds like";
    }

    public StoryExample.Answer in(StoryExample.Levels levels) {
        return switch (this) {
            case MID -> levels.mid();
            case SENIOR -> levels.senior();
            case STAFF -> levels.staff();
        };
    }
}
