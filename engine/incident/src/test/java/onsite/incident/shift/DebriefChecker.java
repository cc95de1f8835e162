package onsite.incident.shift;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.ShopService;
import onsite.incident.drill.UserJourney;
import onsite.incident.shift.CustomerImpact.Count;
import onsite.incident.shift.OnCallShift.CompletedAction;

/// Compares what a debrief says about one action with the counts per second. It shares no rule with the rating, and
/// objects only where the counts are clear.
final class DebriefChecker {
    /// Customers give up after five seconds, so older requests can fail for this long.
    private static final int SETTLING = 5;

    private static final int LASTING = 10;
    private static final int CLEAR_POINTS = 10;
    private static final Pattern SHARE =
            Pattern.compile("(While it ran, )?(\\d+) of (\\d+) (page views|checkouts|confirmations|charges|checks)");
    private static final Pattern RELIEF = Pattern.compile("helped for about (\\d+) seconds");
    private static final Pattern DISCLOSURE = Pattern.compile(
            "Afterward, " + "(\\d+) of (\\d+) ([a-z ]+?) (?:failed|were slow|were too high|didn't arrive)");

    private final OnCallShift shift;
    private final EvaluatedAction judged;
    private final int began;
    private final int ended;
    private final int window;

    DebriefChecker(OnCallShift shift, EvaluatedAction judged) {
        this.shift = shift;
        this.judged = judged;
        began = judged.began();
        ended = judged.completed().ended();
        window = Math.max(LASTING, shift.drill().periodSeconds());
    }

    List<String> disagreements() {
        var found = new ArrayList<String>();
        boolean blamed = judged.outcome() == EvaluatedAction.Outcome.HARMED;
        if (judged.outcome().isRelief() && journeys().noneMatch(this::isBetter)) {
            found.add("praised, but no journey got better");
        }
        boolean traded = judged.outcome() == EvaluatedAction.Outcome.TRADED;
        if (traded && !isTrade()) {
            found.add("called a trade, but it takes one better journey and another worse one");
        }
        for (UserJourney journey : UserJourney.OF_CUSTOMERS) {
            if (isHonestAbout(journey)) {
                continue;
            }
            if (traded && isWorse(journey, after(journey))) {
                found.add("called a trade, but doesn't own up to the " + journey.plural());
            }
            if (judged.outcome().isRelief() && isWorse(journey, after(journey))) {
                found.add("praised, but " + journey.plural() + " got worse");
            }
            if (!blamed && touches(judged.completed().action(), journey) && isLastinglyWorse(journey)) {
                found.add("not blamed, but " + journey.plural() + " stayed worse");
            }
        }
        if (blamed && !doesHiddenDamage() && journeys().noneMatch(this::wasEverWorse)) {
            found.add("blamed, but no journey got worse");
        }
        found.addAll(wrongNumbers());
        return found;
    }

    /// Bad and total requests before, during and after the action, for each journey with bad ones.
    String counts() {
        return journeys()
                .filter(it -> count(it, began - window, horizon(it)).bad() > 0)
                .map(it -> it.id() + " " + text(before(it)) + " > " + text(count(it, began, ended + SETTLING)) + " > "
                        + text(after(it)))
                .collect(Collectors.joining("; "));
    }

    private static String text(Count count) {
        return count.bad() + "/" + count.all();
    }

    private Stream<UserJourney> journeys() {
        return Stream.concat(UserJourney.OF_CUSTOMERS.stream(), Stream.of(shift.watched()))
                .distinct();
    }

    private Count count(UserJourney journey, int from, int to) {
        return shift.impact().of(journey, from, to);
    }

    private Count before(UserJourney journey) {
        return count(journey, began - window, began);
    }

    private Count after(UserJourney journey) {
        return count(journey, ended + SETTLING, horizon(journey));
    }

    /// The second at which another action could take over the credit or the blame.
    private int horizon(UserJourney journey) {
        List<CompletedAction> all = shift.completedActions();
        return all.stream()
                .skip(all.indexOf(judged.completed()) + 1L)
                .filter(next -> touches(next.action(), journey))
                .mapToInt(CompletedAction::began)
                .reduce(Math.min(shift.now(), ended + SETTLING + 2 * window), Math::min);
    }

    private static boolean touches(OperatorAction action, UserJourney journey) {
        return switch (action.verb()) {
            case ROLL_BACK, DEPLOY, RESTART, ADD_SERVER, TAKE_OUT, PUT_BACK, SET ->
                switch (ShopService.of(action.place())) {
                    case CATALOG -> journey != UserJourney.BUY && journey != UserJourney.CONFIRMATION;
                    case ORDERS, PAYMENTS -> journey == UserJourney.BUY || journey == UserJourney.STATEMENT;
                    case MAILER -> journey == UserJourney.CONFIRMATION;
                };
            case SET_ASIDE, EMPTY_QUEUE -> journey == UserJourney.CONFIRMATION;
            case POINT_MONITOR -> journey == UserJourney.CHECK;
            case REFUND -> false;
            default -> action.reaches(journey);
        };
    }

    private boolean doesHiddenDamage() {
        OperatorAction action = judged.completed().action();
        return action.damage().isPresent()
                || shift.drill().remedy(action).flatMap(it -> it.damage()).isPresent();
    }

    /// If the next action came too soon to tell, the two share the result.
    private boolean isBetter(UserJourney journey) {
        Count after = after(journey).all() >= 5
                ? after(journey)
                : count(journey, Math.max(ended, shift.now() - window), shift.now());
        return isBetter(journey, after);
    }

    private boolean isBetter(UserJourney journey, Count later) {
        return before(journey).bad() >= 2 && later.all() > 0 && 3 * later.percent() <= 2 * baseline(journey);
    }

    /// An incident may still be growing, so the last seconds count if they were worse.
    private int baseline(UserJourney journey) {
        return Math.max(
                before(journey).percent(), count(journey, began - 3, began).percent());
    }

    private boolean isWorse(UserJourney journey, Count later) {
        Count before = before(journey);
        if (later.bad() < 3 || before.all() == 0 || later.percent() < baseline(journey) + CLEAR_POINTS) {
            return false;
        }
        // A two-proportion z-test rules out chance.
        double pooled = (double) (before.bad() + later.bad()) / (before.all() + later.all());
        double error = Math.sqrt(pooled * (1 - pooled) * (1.0 / before.all() + 1.0 / later.all()));
        return (later.percent() - before.percent()) / 100.0 >= 2.5 * error;
    }

    private boolean isLastinglyWorse(UserJourney journey) {
        int end = horizon(journey);
        return end - ended >= LASTING
                && isWorse(journey, after(journey))
                && isWorse(journey, count(journey, end - SETTLING, end));
    }

    private boolean wasEverWorse(UserJourney journey) {
        int end = Math.max(horizon(journey), ended + SETTLING);
        return IntStream.range(began, end)
                .anyMatch(from -> IntStream.rangeClosed(from + 1, end)
                        .anyMatch(to -> isWorse(journey, count(journey, from, to))));
    }

    /// The three cases in which a journey may get worse without blame, provided that the sentence says so.
    private boolean isHonestAbout(UserJourney journey) {
        boolean excusable = switch (judged.outcome()) {
            case TRADED -> journey != judged.journey() && isTrade();
            case FIXED -> judged.note().contains("one more spike") && isPassingSpike(journey);
            case NOTHING -> isRelapse(journey);
            default -> false;
        };
        return excusable && discloses(journey);
    }

    private boolean isTrade() {
        return isBetter(judged.journey())
                && journeys().filter(it -> it != judged.journey()).anyMatch(this::wasEverWorse);
    }

    /// A whole window after the spike has to show the journey better than it was before the action.
    private boolean isPassingSpike(UserJourney journey) {
        int from = shift.now() - window;
        return from >= ended + SETTLING
                && !isLastinglyWorse(journey)
                && isBetter(journey, count(journey, from, shift.now()));
    }

    /// The journey was failing right before the action, and had been as bad earlier as it got afterward.
    private boolean isRelapse(UserJourney journey) {
        int reached = after(journey).percent();
        return count(journey, began - 3, began).percent() >= CLEAR_POINTS
                && IntStream.rangeClosed(window, began)
                        .anyMatch(to -> count(journey, to - window, to).percent() >= reached);
    }

    /// The sentence names the journey, with real counts that show the worsening and don't play it down.
    private boolean discloses(UserJourney journey) {
        return DISCLOSURE
                .matcher(judged.note())
                .results()
                .filter(claim -> claim.group(3).equals(journey.plural()))
                .flatMap(claim ->
                        fairStretches(journey).filter(it -> text(it).equals(claim.group(1) + "/" + claim.group(2))))
                .anyMatch(it -> isWorse(journey, it)
                        && 3 * it.percent() > 2 * after(journey).percent());
    }

    /// These start as the action settles, and are only short if the next action or the end of the shift cut them off.
    private Stream<Count> fairStretches(UserJourney journey) {
        int horizon = horizon(journey);
        return IntStream.rangeClosed(ended, ended + SETTLING)
                .boxed()
                .flatMap(from -> IntStream.rangeClosed(Math.min(from + LASTING, horizon), horizon)
                        .filter(to -> to > from)
                        .mapToObj(to -> count(journey, from, to)));
    }

    private List<String> wrongNumbers() {
        var found = new ArrayList<String>();
        UserJourney journey = judged.journey();
        judged.before()
                .filter(percent -> IntStream.rangeClosed(1, 2 * window)
                        .noneMatch(
                                length -> count(journey, began - length, began).percent() == percent))
                .ifPresent(percent -> found.add("no stretch up to the action has " + percent + "%"));
        judged.after()
                .filter(percent -> stretchesAfter(journey).noneMatch(it -> it.percent() == percent))
                .ifPresent(percent -> found.add("no stretch after the action has " + percent + "%"));
        for (MatchResult share : SHARE.matcher(judged.note()).results().toList()) {
            String claimed = share.group(2) + "/" + share.group(3);
            Stream<Count> candidates = Stream.of(UserJourney.values())
                    .filter(it -> it.plural().equals(share.group(4)))
                    .flatMap(it -> share.group(1) == null ? stretchesAfter(it) : Stream.of(count(it, began, ended)));
            if (candidates.noneMatch(it -> text(it).equals(claimed))) {
                found.add("the counts don't show " + share.group());
            }
        }
        RELIEF.matcher(judged.note())
                .results()
                .filter(it -> count(journey, ended, ended + Integer.parseInt(it.group(1)))
                                .percent()
                        >= baseline(journey))
                .forEach(it -> found.add("the counts don't show that it " + it.group()));
        return found;
    }

    private Stream<Count> stretchesAfter(UserJourney journey) {
        return IntStream.rangeClosed(began, ended + SETTLING + window)
                .boxed()
                .flatMap(from -> IntStream.rangeClosed(from + 1, shift.now()).mapToObj(to -> count(journey, from, to)))
                .filter(it -> it.all() > 0);
    }
}
