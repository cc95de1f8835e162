package onsite.systemdesign;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.systemdesign.estimates.Quantity;

/// The size parameters of an interview's system.
///
/// @param values by name, such as `people`
public record ScaleParameters(Map<String, Double> values) {
    private static final Pattern NAME = Pattern.compile("\\{([a-z-]+)}");

    public ScaleParameters {
        values = Map.copyOf(values);
    }

    /// Returns a copy with some values replaced.
    public ScaleParameters with(Map<String, Double> changed) {
        var all = new HashMap<>(values);
        all.putAll(changed);
        return new ScaleParameters(all);
    }

    /// Returns the values as `UnitCalculator` variables.
    public Map<String, Quantity> names() {
        var names = new HashMap<String, Quantity>();
        values.forEach((name, value) -> names.put(name, Quantity.of(value)));
        return names;
    }

    /// Replaces names in braces: `{people} people a day` becomes `20 million people a day`.
    public String fill(String text) {
        return fill(text, Map.of());
    }

    /// @param measured replaces names that aren't part of the scale, such as `errors`
    public String fill(String text, Map<String, String> measured) {
        return NAME.matcher(text).replaceAll(name -> {
            Double value = values.get(name.group(1));
            String words = value == null ? measured.getOrDefault(name.group(1), name.group()) : words(value);
            return Matcher.quoteReplacement(words);
        });
    }

    /// Formats a number for prose: `20 million`, `100,000`, `0.2`.
    static String words(double value) {
        if (value >= 1e9) {
            return plain(value / 1e9) + " billion";
        }
        return value >= 1e6 ? plain(value / 1e6) + " million" : plain(value);
    }

    private static String plain(double value) {
        String text = String.format(Locale.ROOT, "%,.2f", value);
        return text.replaceAll("\\.?0+$", "");
    }
}
