package onsite.objectdesign;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.text.HumanFormat;

/// Explains the letters in a scenario's setup. `scenarios.md` begins with a sentence such as `S, R, and L are small,
/// regular, and large spots.` If the setup needs no translation, a sentence such as `Each scenario starts with the
/// items in the machine` says what it lists.
///
/// @param words by letter, such as `regular`
/// @param things such as `spots`; empty if there's no such sentence
/// @param facts the other sentences, such as `Gum costs 20 cents`, which readers need to follow a scenario
public record ScenarioSetupLegend(Map<String, String> words, String things, String facts) {
    private static final Pattern FORM = Pattern.compile("(?m)^(\\w+(?:, \\w+)*,? and \\w+) are (.+?) (\\w+)\\.");
    private static final Pattern PLAIN = Pattern.compile("Each scenario starts with the (\\w+) (?:in|on) ");

    /// Matches general sentences that the reader of a single scenario doesn't need.
    private static final Pattern ABOUT_ALL =
            Pattern.compile("(?:Each (?:stage|scenario)|\\w+(?:, \\w+)*,? and \\w+ are|The first one) .*");

    private static final String SEPARATOR = ", and |, | and ";

    public ScenarioSetupLegend {
        words = Map.copyOf(words);
    }

    static ScenarioSetupLegend read(String scenarios) {
        String facts = facts(scenarios);
        Matcher sentence = FORM.matcher(scenarios);
        if (!sentence.find()) {
            Matcher plain = PLAIN.matcher(scenarios);
            return new ScenarioSetupLegend(Map.of(), plain.find() ? plain.group(1) : "", facts);
        }
        String[] letters = sentence.group(1).split(SEPARATOR);
        String[] words = sentence.group(2).split(SEPARATOR);
        Map<String, String> legend = new HashMap<>();
        for (int i = 0; i < letters.length && i < words.length; i++) {
            legend.put(letters[i], words[i]);
        }
        return new ScenarioSetupLegend(legend, sentence.group(3), facts);
    }

    private static String facts(String scenarios) {
        String intro =
                scenarios.split("(?m)^## ", 2)[0].replaceFirst("# .*", "").strip();
        return Stream.of(intro.split("(?<=\\.)\\s+"))
                .filter(sentence ->
                        !sentence.isBlank() && !ABOUT_ALL.matcher(sentence).matches())
                .collect(Collectors.joining(" "));
    }

    /// Spells out a setup, such as `Spots: regular, large` for `R L`, and appends the facts.
    public String say(String setup) {
        String things = list(setup);
        return facts.isEmpty() || things.isEmpty() ? things + facts : things + ". " + facts;
    }

    private String list(String setup) {
        if (things.isEmpty()) {
            return setup;
        }
        return setup.isBlank()
                ? "No " + things
                : HumanFormat.capitalize(things)
                        + ": "
                        + Stream.of(setup.split(" "))
                                .map(letter -> words.getOrDefault(letter, letter))
                                .collect(Collectors.joining(", "));
    }
}
