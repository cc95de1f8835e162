package onsite.incident.shift;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.incident.drill.UserJourney;

/// Finds times and numbers in a postmortem that the record doesn't support. It skips anything ambiguous, such as a time
/// on another day.
public final class PostmortemFactCheck {

    private static final Pattern TIME =
            Pattern.compile("(?i)\\b(?:at|from|until|since|around) ((\\d\\d):([0-5]\\d)(?::[0-5]\\d)?)\\b");
    private static final Pattern VICTIMS = Pattern.compile(
            "(?i)(?<![\\d.,:])(\\d{1,3}(?:,\\d{3})|\\d{1,6}) (?:of [\\d,]+ )?(?:customers|people|users|checkouts|requests|page views) (?:couldn|could not|failed|were affected|suffered)(?![^.]*\\b(?:per|each|every|a) (?:second|minute))");
    private static final Pattern LENGTH = Pattern.compile(
            "(?i)\\b(?:down for|broken for|(?:outage|incident) lasted(?: for)?) (?:about |almost |nearly |over )?((\\d{1,4}) (second|minute|hour)s?)");

    /// In seconds. A time further from the shift refers to something else.
    private static final int NEARBY = 20 * 60;

    /// An unsupported claim.
    ///
    /// @param from the index of its first character
    public record Doubt(int from, String sentence) {}

    private final ShiftEvaluation evaluation;
    private final OnCallShift shift;

    public PostmortemFactCheck(ShiftEvaluation evaluation) {
        this.evaluation = evaluation;
        shift = evaluation.shift();
    }

    /// Returns the unsupported claims, in text order.
    public List<Doubt> doubts(String text) {
        return Stream.of(
                        doubts(TIME, text, this::time),
                        doubts(VICTIMS, text, this::victims),
                        doubts(LENGTH, text, this::length))
                .flatMap(List::stream)
                .sorted(Comparator.comparingInt(Doubt::from))
                .toList();
    }

    private static List<Doubt> doubts(Pattern pattern, String text, Function<MatchResult, Optional<String>> check) {
        return pattern.matcher(text)
                .results()
                .flatMap(found -> check.apply(found).map(sentence -> new Doubt(found.start(1), sentence)).stream())
                .toList();
    }

    private Optional<String> time(MatchResult found) {
        int minute = 3600 * Integer.parseInt(found.group(2)) + 60 * Integer.parseInt(found.group(3));
        int at = Math.floorMod(minute - shift.time(0).toSecondOfDay() + NEARBY, 24 * 3600) - NEARBY;
        boolean promised = shift.all(ShiftEvent.Tell.class).stream()
                .flatMap(tell -> tell.due().stream())
                .anyMatch(due -> Math.abs(due - at) <= 60);
        if (at <= shift.now() || at > shift.now() + NEARBY || promised) {
            return Optional.empty();
        }
        return Optional.of("The record has nothing at %s. Your shift ran from %s to %s."
                .formatted(found.group(1), shift.minute(0), shift.minute(shift.now())));
    }

    private Optional<String> victims(MatchResult found) {
        int claimed = Integer.parseInt(found.group(1).replace(",", ""));
        CustomerImpact impact = shift.impact();
        // The count may cover the span between any two timeline steps.
        List<Integer> moments = Stream.concat(
                        Stream.of(0, shift.now()),
                        IncidentTimeline.of(evaluation).stream().map(IncidentTimeline.Step::second))
                .toList();
        for (int from : moments) {
            for (int to : moments) {
                if (isAbout(claimed, impact.suffered(from, to), 0)
                        || UserJourney.OF_CUSTOMERS.stream()
                                .anyMatch(it ->
                                        isAbout(claimed, impact.of(it, from, to).bad(), 0))) {
                    return Optional.empty();
                }
            }
        }
        return Optional.of("The record doesn't show " + found.group(1) + ". " + impact.summary() + ".");
    }

    private Optional<String> length(MatchResult found) {
        int unit = switch (found.group(3).toLowerCase(Locale.ROOT)) {
            case "second" -> 1;
            case "minute" -> 60;
            default -> 3600;
        };
        int claimed = unit * Integer.parseInt(found.group(2));
        List<Integer> bad = shift.impact().badSeconds();
        int longest = bad.isEmpty() ? 0 : bad.getLast() + 1 - bad.getFirst();
        // A shorter time may be about a part of the incident.
        return claimed <= longest || isAbout(claimed, longest, unit)
                ? Optional.empty()
                : Optional.of(
                        bad.isEmpty()
                                ? "No customer was affected."
                                : "The first and the last failure were only " + DebriefPhrases.duration(longest)
                                        + " apart.");
    }

    /// Allows for rounding: 10%, or `slack` if that's more.
    private static boolean isAbout(int claimed, int real, int slack) {
        return Math.abs(claimed - real) <= Math.max(slack, real / 10);
    }
}
