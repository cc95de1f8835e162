package onsite.incident.shift;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.exercise.text.HumanFormat;
import onsite.incident.drill.PerSecondTraffic;
import onsite.incident.drill.RequestStats;
import onsite.incident.drill.UserJourney;

/// Request counts by journey for each second of a shift. Ranges exclude their end, and may extend outside the shift.
public record CustomerImpact(List<Map<UserJourney, Count>> seconds) {

    private static final Pattern COUNT = Pattern.compile("([a-z]+)=(\\d{1,5})/(\\d{1,5})/(\\d{1,5})");

    /// Request counts.
    public record Count(int all, int failed, int slow) {

        static final Count NONE = new Count(0, 0, 0);

        public int bad() {
            return failed + slow;
        }

        /// The percentage of failed or slow requests; 0 without requests.
        public int percent() {
            return all == 0 ? 0 : Math.round(100f * bad() / all);
        }

        Count plus(Count other) {
            return new Count(all + other.all, failed + other.failed, slow + other.slow);
        }
    }

    public CustomerImpact {
        seconds = List.copyOf(seconds);
    }

    /// Serializes the counts, such as `buy=6/2/0,browse=3/0/1;` for each second.
    public static String text(List<PerSecondTraffic> seconds) {
        var text = new StringBuilder();
        for (PerSecondTraffic second : seconds) {
            text.append(Stream.of(UserJourney.values())
                            .filter(journey -> second.of(journey).all() > 0)
                            .map(journey -> text(journey, second.of(journey)))
                            .collect(Collectors.joining(",")))
                    .append(';');
        }
        return text.toString();
    }

    private static String text(UserJourney journey, RequestStats tally) {
        return journey.id() + "=" + tally.all() + "/" + tally.failed() + "/" + tally.slow();
    }

    /// Parses the output of [#text(List)].
    static CustomerImpact parse(String text) {
        String[] all = text.split(";", -1);
        return new CustomerImpact(Stream.of(all)
                .limit(all.length - 1L)
                .map(CustomerImpact::second)
                .toList());
    }

    private static Map<UserJourney, Count> second(String text) {
        var counts = new EnumMap<UserJourney, Count>(UserJourney.class);
        for (MatchResult found : COUNT.matcher(text).results().toList()) {
            var count = new Count(
                    Integer.parseInt(found.group(2)),
                    Integer.parseInt(found.group(3)),
                    Integer.parseInt(found.group(4)));
            UserJourney.of(found.group(1)).ifPresent(journey -> counts.put(journey, count));
        }
        return counts;
    }

    public int length() {
        return seconds.size();
    }

    public Count of(UserJourney journey, int from, int to) {
        Count sum = Count.NONE;
        for (int at = Math.max(0, from); at < Math.min(to, length()); at++) {
            sum = sum.plus(seconds.get(at).getOrDefault(journey, Count.NONE));
        }
        return sum;
    }

    public Count of(UserJourney journey) {
        return of(journey, 0, length());
    }

    /// Like [#of(UserJourney, int, int)], but if the failures had clearly stopped by `to`, counts only the requests
    /// after them. That takes two or more clean seconds in which three failures would have been expected.
    Count latest(UserJourney journey, int from, int to) {
        int calm = to;
        while (calm > from && of(journey, calm - 1, calm).bad() == 0) {
            calm--;
        }
        Count since = of(journey, calm, to);
        boolean stopped =
                to - calm >= 2 && since.all() * of(journey, from, calm).percent() >= 300;
        return stopped ? since : of(journey, from, to);
    }

    /// Counts the customer requests that failed or were slow.
    public int suffered(int from, int to) {
        return UserJourney.OF_CUSTOMERS.stream()
                .mapToInt(each -> of(each, from, to).bad())
                .sum();
    }

    /// Returns the seconds in which a customer request failed or was slow.
    List<Integer> badSeconds() {
        return IntStream.range(0, length())
                .filter(at -> suffered(at, at + 1) > 0)
                .boxed()
                .toList();
    }

    /// Returns the affected customer journeys, worst first.
    public List<UserJourney> hit() {
        return UserJourney.OF_CUSTOMERS.stream()
                .filter(journey -> of(journey).bad() > 0)
                .sorted(Comparator.comparingInt(journey -> -of(journey).bad()))
                .toList();
    }

    /// Such as `546 customers couldn't pay and 3 waited too long for a page`.
    public String summary() {
        List<String> parts = new ArrayList<>();
        for (UserJourney journey : hit()) {
            parts.add(DebriefPhrases.number(of(journey).bad()) + " "
                    + DebriefPhrases.harm(journey, of(journey), parts.isEmpty()));
        }
        return parts.isEmpty() ? "No customer was affected" : HumanFormat.list(parts);
    }
}
