package onsite.incident.proof;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.incident.drill.ActionEffect;
import onsite.incident.drill.AlertRule;
import onsite.incident.drill.PerSecondTraffic;
import onsite.incident.drill.RequestStats;
import onsite.incident.drill.UserJourney;

/// Checks an action's claimed effect against the request results before and after it. A pure function of the seconds so
/// far, with no verdict until there's enough data.
///
/// @param period the period of an intermittent fault; 0 for a steady one
/// @param began the second in which the action began
/// @param done the second in which it finished
record ActionEffectCheck(AlertRule alert, int period, int began, int done) {
    /// The client timeout in seconds, by which results lag.
    static final int LAG = 5;

    private static final int WINDOW = 10;
    private static final int SETTLING_MAX = 50;
    private static final int QUIET = 40;
    private static final int RETURN_MAX = 120;
    private static final int FINE_PERCENT = 2;
    private static final int WORSE_POINTS = 20;

    /// @param what the observed result, with numbers
    record Verdict(boolean isTrue, String what) {}

    /// Returns the seconds needed to measure an error rate.
    static int window(int period) {
        return Math.max(WINDOW, period);
    }

    Optional<Verdict> judge(ActionEffect claimed, List<PerSecondTraffic> shift) {
        return switch (claimed) {
            case FIXES, HELPS -> recovery(claimed, shift);
            case RETURNS -> relapse(shift);
            case NOTHING, HURTS -> persistence(claimed, shift);
        };
    }

    private static int share(List<PerSecondTraffic> shift, UserJourney journey, int from, int length) {
        return PerSecondTraffic.sum(shift, journey, from, from + length).badPercent();
    }

    private int before(List<PerSecondTraffic> shift, UserJourney journey) {
        int length = period == 0 ? LAG : period;
        return share(shift, journey, began - length, length);
    }

    private String shares(List<PerSecondTraffic> shift, UserJourney journey, int from, int length) {
        return "%s bad: %d%% before, %d%% after"
                .formatted(journey.plural(), before(shift, journey), share(shift, journey, from, length));
    }

    /// Whether the alert would fire for a window within these seconds.
    private boolean rings(List<PerSecondTraffic> shift, int from, int to) {
        return IntStream.rangeClosed(from + alert.seconds(), to).anyMatch(end -> alert.holds(shift, end));
    }

    private Optional<Verdict> recovery(ActionEffect claimed, List<PerSecondTraffic> shift) {
        int quiet = Math.max(QUIET, period * 3 / 2);
        int from = shift.size() - quiet;
        if (from < done) {
            return Optional.empty();
        }
        RequestStats after = PerSecondTraffic.sum(shift, alert.of(), from, shift.size());
        // Without this, the tail of the outage would count as part of the recovery.
        boolean hasSettled = share(shift, alert.of(), from, LAG) <= after.badPercent() + FINE_PERCENT;
        boolean helped = after.all() > 0
                && after.badPercent() * 2 <= before(shift, alert.of())
                && !rings(shift, from, shift.size());
        Optional<UserJourney> suffering = Stream.of(UserJourney.values())
                .filter(each -> share(shift, each, from, quiet) > FINE_PERCENT)
                .findFirst();
        boolean isLate = from >= done + SETTLING_MAX + period;
        if (helped && (claimed == ActionEffect.HELPS ? hasSettled || isLate : suffering.isEmpty())) {
            return Optional.of(new Verdict(true, shares(shift, alert.of(), from, quiet) + " for " + quiet + " s"));
        }
        return !isLate
                ? Optional.empty()
                : Optional.of(
                        new Verdict(false, shares(shift, helped ? suffering.orElseThrow() : alert.of(), from, quiet)));
    }

    private Optional<Verdict> relapse(List<PerSecondTraffic> shift) {
        int before = before(shift, alert.of());
        OptionalInt relief = IntStream.rangeClosed(began, Math.min(done + SETTLING_MAX, shift.size() - LAG))
                .filter(from -> {
                    RequestStats tally = PerSecondTraffic.sum(shift, alert.of(), from, from + LAG);
                    return tally.all() > 0
                            && tally.badPercent() * 3 <= before * 2
                            && tally.badPercent() < alert.percent();
                })
                .findFirst();
        if (relief.isEmpty()) {
            return shift.size() < done + SETTLING_MAX + LAG
                    ? Optional.empty()
                    : Optional.of(
                            new Verdict(false, "it never helped; " + shares(shift, alert.of(), done, SETTLING_MAX)));
        }
        int from = relief.getAsInt();
        if (rings(shift, Math.max(from, done), shift.size())) {
            int best = IntStream.rangeClosed(from, shift.size() - LAG)
                    .map(at -> share(shift, alert.of(), at, LAG))
                    .min()
                    .orElseThrow();
            return Optional.of(new Verdict(
                    true,
                    "%s bad: %d%% before, %d%% after; rang again after %d s"
                            .formatted(alert.of().plural(), before, best, shift.size() - done)));
        }
        return shift.size() < done + RETURN_MAX
                ? Optional.empty()
                : Optional.of(new Verdict(
                        false,
                        "it didn't return within %s s; %s"
                                .formatted(RETURN_MAX, shares(shift, alert.of(), from, shift.size() - from))));
    }

    private Optional<Verdict> persistence(ActionEffect claimed, List<PerSecondTraffic> shift) {
        int from = done + LAG;
        int length = Math.max(window(period), alert.seconds());
        if (shift.size() < from + length) {
            return Optional.empty();
        }
        if (claimed == ActionEffect.HURTS) {
            return Optional.of(harm(shift)
                    .map(what -> new Verdict(true, what))
                    .orElse(new Verdict(false, shares(shift, alert.of(), from, length))));
        }
        // An incident may still be growing, so only other journeys can show that this made it
        // worse.
        Optional<UserJourney> worse = UserJourney.OF_CUSTOMERS.stream()
                .filter(each -> each != alert.of()
                        && PerSecondTraffic.sum(shift, each, began - WINDOW, began)
                                        .all()
                                > 0)
                .filter(each -> share(shift, each, from, length) >= before(shift, each) + 2 * WORSE_POINTS)
                .findFirst();
        boolean stays = share(shift, alert.of(), from, length) * 2 > before(shift, alert.of())
                || rings(shift, from, from + length);
        return Optional.of(
                new Verdict(stays && worse.isEmpty(), shares(shift, worse.orElse(alert.of()), from, length)));
    }

    /// Describes the first customer journey that got clearly worse for a while, at its worst point.
    private Optional<String> harm(List<PerSecondTraffic> shift) {
        int length = period == 0 ? LAG : period;
        for (UserJourney journey : UserJourney.OF_CUSTOMERS) {
            int worst = IntStream.rangeClosed(began, shift.size() - length)
                    .boxed()
                    .max(Comparator.comparingInt(from -> share(shift, journey, from, length)))
                    .orElseThrow();
            if (share(shift, journey, worst, length) >= before(shift, journey) + WORSE_POINTS) {
                return Optional.of(shares(shift, journey, worst, length) + " at worst");
            }
        }
        return Optional.empty();
    }
}
