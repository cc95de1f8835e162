package onsite.app;

import java.util.Collections;
import java.util.Locale;
import onsite.localmodels.questions.KeywordMatcher.Match;

/// What became of typed questions, in percent.
final class Tally {
    private int answerable;
    private int atOnce;
    private int afterAClick;
    private int wrong;
    private int others;
    private int othersAnswered;

    void add(Asked asked, Match meant) {
        boolean found = !Collections.disjoint(asked.right(), meant.questions());
        if (asked.right().isEmpty()) {
            others++;
            othersAnswered += meant.sure() ? 1 : 0;
        } else {
            answerable++;
            atOnce += meant.sure() && found ? 1 : 0;
            afterAClick += !meant.sure() && found ? 1 : 0;
            wrong += meant.sure() && !found ? 1 : 0;
        }
    }

    double atOnce() {
        return 100.0 * atOnce / answerable;
    }

    double withinAClick() {
        return 100.0 * (atOnce + afterAClick) / answerable;
    }

    double wrong() {
        return 100.0 * wrong / answerable;
    }

    double othersAnswered() {
        return 100.0 * othersAnswered / others;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "of %d, %.0f%% at once, %.0f%% within a click, %.1f%% wrong; of %d others, %.1f%% answered",
                answerable,
                atOnce(),
                withinAClick(),
                wrong(),
                others,
                othersAnswered());
    }
}
