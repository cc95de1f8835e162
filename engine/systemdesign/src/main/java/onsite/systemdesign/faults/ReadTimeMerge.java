package onsite.systemdesign.faults;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;

/// Recognizes the plan to merge big accounts' posts into a feed when it's read. [TrafficBursts] only sees that plan
/// in one kind of drawing, so the interviewer describes it.
public final class ReadTimeMerge {
    public static final String HOW_TO_DRAW =
            "The run only sees that if it's in your drawing. Keep those posts in a part of"
                    + " their own, such as an in-process cache. Draw an arrow to it from the service that loads feeds, so"
                    + " that every feed reads both that part and the timeline.";

    private static final String FETCHES = "\\b(?:merg|pull|fetch|mix)\\w*";
    private static final String ON_READ =
            "\\b(?:(?:read|query|request).time|(?:on|at) (?:each |every )?read|when .{0,30}(?:load|read|open))";
    private static final String PULLS = "\\bfan.?out.on.read|\\bpull (?:model|for|their|those)|\\b(?:are|get) pulled";
    private static final Pattern PLAN = Pattern.compile(
            "(?i)" + String.join("|", FETCHES + ".{0,80}" + ON_READ, ON_READ + ".{0,80}" + FETCHES, PULLS));
    private static final Pattern REJECTED =
            Pattern.compile("(?i)(?:\\bnot|n.t|\\bnever|\\bavoid) (?:want to |use )?(?:" + FETCHES + "|" + PULLS + ")");
    private static final Pattern BIG_ACCOUNTS = Pattern.compile(
            "(?i)celeb|(?:big|large|huge|popular)\\w* accounts|(?:above|over|more than) .{1,15} followers");

    private ReadTimeMerge() {}

    /// Whether the words state the plan while the candidate draws, or in its deep dive before the design has held.
    public static boolean isProposed(DesignSession now, String words) {
        boolean isAboutIt = now.interview().deepDives(now.level()).stream()
                .filter(dive ->
                        dive.event().flatMap(DeepDiveQuestion.Event::unless).isPresent())
                .filter(dive ->
                        now.results().last(dive).isEmpty() || now.results().failed(dive))
                .anyMatch(dive -> now.discussed().filter(dive::equals).isPresent()
                        || (now.step() == DesignPhase.DESIGN
                                && BIG_ACCOUNTS.matcher(words).find()));
        return isAboutIt
                && Stream.of(words.split("[.;] ", -1))
                        .anyMatch(PLAN.asPredicate().and(REJECTED.asPredicate().negate()));
    }
}
