package onsite.objectdesign;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Summarizes a scenario in one sentence: `After 3 cars park and 1 leaves, car D is refused.`
final class ScenarioSummary {
    private static final Pattern TIME = Pattern.compile("^(?:[Dd]ay \\d+ )?(?:\\d\\d:\\d\\d )?");

    /// Things with labels, such as `Car A`.
    private static final Pattern LABELED = Pattern.compile("([A-Z][a-z]+) ([A-Z]|\\d+) (.+)");

    /// The subject of a sentence, such as `Ann` or `The sun`.
    private static final Pattern SUBJECT = Pattern.compile("(?!An? |At )(?:The )?\\S+ ");

    private static final Pattern THROWN = Pattern.compile("(\\w+(?:Exception|Error))\\b.*");
    private static final Pattern RAISED = Pattern.compile("(\\w+) in \\S+\\.py, line .*");
    private static final Pattern PANIC = Pattern.compile("panic(?:$|:| in ).*");
    private static final int PARTS_MAX = 3;
    private static final int LENGTH_MAX = 90;

    private ScenarioSummary() {}

    /// @param steps the steps that passed
    /// @param actual the outcome of the failing step
    static String of(List<String> steps, String actual) {
        String end = end(actual);
        if (steps.isEmpty()) {
            return "Right at the start, " + end + ".";
        }
        List<String> parts = parts(steps);
        String all = joined(parts);
        boolean repeated = Set.copyOf(untimed(steps)).size() < steps.size();
        return repeated || parts.size() > PARTS_MAX || all.length() > LENGTH_MAX
                ? "After " + steps.size() + " steps, " + end + "."
                : "After " + all + ", " + end + ".";
    }

    private static String end(String actual) {
        Matcher raised = RAISED.matcher(actual);
        if (raised.matches()) {
            return "your code raises " + raised.group(1);
        }
        if (PANIC.matcher(actual).matches()) {
            return "your code panics";
        }
        Matcher thrown = THROWN.matcher(actual);
        return thrown.matches()
                ? "your code throws " + thrown.group(1)
                : inside(TIME.matcher(actual).replaceFirst(""));
    }

    /// Turns steps into clauses, merging identical events of labeled things into one.
    private static List<String> parts(List<String> steps) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        Map<String, String> firsts = new LinkedHashMap<>();
        for (String text : untimed(steps)) {
            Matcher labeled = LABELED.matcher(text);
            String event = labeled.matches() ? labeled.group(1) + " " + labeled.group(3) : text;
            counts.merge(event, 1, Integer::sum);
            firsts.putIfAbsent(event, text);
        }
        var parts = new ArrayList<String>();
        String counted = "";
        String subject = "";
        for (Map.Entry<String, String> each : firsts.entrySet()) {
            int count = counts.getOrDefault(each.getKey(), 1);
            Matcher labeled = LABELED.matcher(each.getValue());
            if (!labeled.matches()) {
                Matcher about = SUBJECT.matcher(each.getValue());
                String now = about.lookingAt() ? about.group() : each.getValue();
                parts.add(now.equals(subject) ? each.getValue().substring(now.length()) : inside(each.getValue()));
                subject = now;
                continue;
            }
            String kind = labeled.group(1);
            String now = kind + " " + labeled.group(2);
            if (count > 1) {
                String things = kind.equals(counted) ? "" : " " + plural(kind).toLowerCase(Locale.ROOT);
                parts.add(count + things + " " + plainVerb(labeled.group(3)));
                counted = kind;
            } else if (kind.equals(counted)) {
                parts.add("1 " + labeled.group(3));
            } else {
                parts.add(now.equals(subject) ? labeled.group(3) : inside(each.getValue()));
            }
            subject = now;
        }
        return parts;
    }

    private static List<String> untimed(List<String> steps) {
        return steps.stream().map(step -> TIME.matcher(step).replaceFirst("")).toList();
    }

    /// Lowercases the first word for use inside a sentence, unless it may be a name.
    private static String inside(String text) {
        return LABELED.matcher(text).matches() || text.matches("(The|An?|At|Your|It|Nobody|Somebody|Everyone) .*")
                ? Character.toLowerCase(text.charAt(0)) + text.substring(1)
                : text;
    }

    private static String plural(String noun) {
        return noun.matches(".*(s|x|ch|sh)") ? noun + "es" : noun + "s";
    }

    /// Makes the verb plural: `park` for `parks`.
    private static String plainVerb(String event) {
        String verb = event.split(" ", 2)[0];
        String plain = switch (verb) {
            case "is" -> "are";
            case "has" -> "have";
            default ->
                verb.matches(".*(ss|sh|ch|x|o)es")
                        ? verb.substring(0, verb.length() - 2)
                        : verb.matches(".*[^s]s") ? verb.substring(0, verb.length() - 1) : verb;
        };
        return plain + event.substring(verb.length());
    }

    private static String joined(List<String> parts) {
        int last = parts.size() - 1;
        return last == 0
                ? parts.getFirst()
                : String.join(", ", parts.subList(0, last)) + (last > 1 ? "," : "") + " and " + parts.getLast();
    }
}
