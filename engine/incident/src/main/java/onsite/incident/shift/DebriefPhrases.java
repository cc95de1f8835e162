package onsite.incident.shift;

import java.util.Locale;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.UserJourney;

/// Formats numbers, durations and actions for a drill's debrief.
public final class DebriefPhrases {

    private DebriefPhrases() {}

    public static String number(int number) {
        return String.format(Locale.US, "%,d", number);
    }

    public static String count(int number, String one, String many) {
        return number(number) + " " + (number == 1 ? one : many);
    }

    /// Such as `95 seconds` or `4 minutes`.
    public static String duration(int seconds) {
        return seconds < 180 ? count(seconds, "second", "seconds") : seconds / 60 + " minutes";
    }

    /// Returns the phrase that follows a count of affected customers, such as `customers couldn't pay`.
    ///
    /// @param noun whether to include `customers`
    public static String harm(UserJourney journey, CustomerImpact.Count count, boolean noun) {
        if (!noun) {
            return whatHappened(journey, count);
        }
        String subject = count.bad() == 1 ? "customer " : "customers ";
        return subject + whatHappened(journey, count);
    }

    private static String whatHappened(UserJourney journey, CustomerImpact.Count count) {
        String failed = count.bad() == 1 ? journey.harm().replaceFirst("^were", "was") : journey.harm();
        if (count.slow() == 0) {
            return failed;
        }
        if (count.failed() != 0) {
            return failed + " or waited too long";
        }
        return switch (journey) {
            case BUY -> "waited too long to pay";
            case BROWSE -> "waited too long for a page";
            default -> "waited too long";
        };
    }

    /// Such as `12 of 27 page views failed`.
    static String share(UserJourney journey, CustomerImpact.Count count) {
        return count.bad() + " of " + count.all() + " " + journey.plural() + " " + fate(journey, count);
    }

    /// Describes what happened to the bad requests, such as `failed`.
    public static String fate(UserJourney journey, CustomerImpact.Count count) {
        return switch (journey) {
            case STATEMENT -> "were too high";
            case CONFIRMATION -> count.bad() == 0 ? "were late" : "didn't arrive in time";
            case BROWSE, BUY, CHECK ->
                count.slow() == 0 ? "failed" : count.failed() == 0 ? "were slow" : "failed or were slow";
        };
    }

    /// Such as `rolled back orders`.
    public static String past(OperatorAction action) {
        return pastVerb(action) + action.words().substring(action.words().indexOf(' '));
    }

    private static String pastVerb(OperatorAction action) {
        return switch (action.verb()) {
            case ROLL_BACK -> "rolled";
            case DEPLOY -> "deployed";
            case RESTART -> "restarted";
            case ADD_SERVER -> "added";
            case TAKE_OUT -> "took";
            case PUT_BACK -> "put";
            case SET, SET_ASIDE -> "set";
            case SWITCH_OFF, SWITCH_ON -> "switched";
            case LIMIT -> "limited";
            case STOP_LIMITING, STOP_JOB -> "stopped";
            case EMPTY_QUEUE -> "emptied";
            case INSTALL_CERTIFICATE -> "installed";
            case POINT_MONITOR -> "pointed";
            case REFUND -> "refunded";
            case RUN -> "ran";
        };
    }

    /// Describes an action briefly enough for a chart label.
    public static String brief(OperatorAction action) {
        return switch (action.verb()) {
            case RUN -> "ran SQL";
            case SET -> "set " + action.setting().id();
            case SET_ASIDE -> "set a message aside";
            case INSTALL_CERTIFICATE -> "installed a certificate";
            case POINT_MONITOR -> "changed the monitor";
            case LIMIT -> "limited a client";
            case STOP_LIMITING -> "removed a limit";
            default -> past(action);
        };
    }
}
