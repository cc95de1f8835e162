package onsite.app.platform.report;

import java.util.Locale;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Icons;
import onsite.exercise.Judgement;
import onsite.exercise.Verdict;

/// A verdict's label, icon and color. They're always shown together.
///
/// @param icon see [Icons]
/// @param tone its CSS color class
public record VerdictBadge(String label, String icon, String tone) {
    public static final VerdictBadge WAITING = new VerdictBadge("Waiting", "circle-dashed", "v-wait");
    public static final VerdictBadge NOT_JUDGED = new VerdictBadge("Not judged", "circle-dashed", "v-wait");

    public static VerdictBadge of(Judgement judgement) {
        return of(judgement.verdict(), judgement.label());
    }

    public static VerdictBadge of(Verdict verdict) {
        return of(verdict, verdict.label());
    }

    public static VerdictBadge of(Verdict verdict, String label) {
        return new VerdictBadge(label, icon(verdict), "v-" + verdict.code().toLowerCase(Locale.ROOT));
    }

    private static String icon(Verdict verdict) {
        return switch (verdict) {
            case ACCEPTED -> "check";
            case WRONG_ANSWER -> "x";
            case TIME_LIMIT_EXCEEDED -> "timer";
            case MEMORY_LIMIT_EXCEEDED -> "memory-stick";
            case OUTPUT_LIMIT_EXCEEDED -> "scroll-text";
            case RUN_TIME_ERROR -> "zap";
            case COMPILE_ERROR -> "braces";
            case JUDGE_ERROR -> "triangle-alert";
        };
    }

    public boolean accepted() {
        return tone.equals(of(Verdict.ACCEPTED).tone());
    }

    public Html svg() {
        return Icons.of(icon);
    }
}
