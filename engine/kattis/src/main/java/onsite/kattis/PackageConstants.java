package onsite.kattis;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The package's constants, which replace `{{name}}` in its files.
record PackageConstants(Map<String, String> values) {
    static final PackageConstants NONE = new PackageConstants(Map.of());
    private static final int CHARACTERS_MAX = 4 << 20;
    private static final Pattern SEQUENCE = Pattern.compile("\\{\\{(\\w+)}}");

    PackageConstants {
        values = Map.copyOf(values);
    }

    /// Substitutes all constants in one pass, so that `{{other}}` within a value stays as it is.
    ///
    /// @throws UnusablePackageException if the result would be huge
    String in(String text) throws UnusablePackageException {
        var replaced = new StringBuilder();
        Matcher matcher = SEQUENCE.matcher(text);
        while (matcher.find()) {
            String value = values.getOrDefault(matcher.group(1), matcher.group());
            matcher.appendReplacement(replaced, Matcher.quoteReplacement(value));
            if (replaced.length() > CHARACTERS_MAX) {
                throw new UnusablePackageException("constants make a file longer than "
                        + (CHARACTERS_MAX >> 20)
                        + " million characters: use fewer or shorter ones");
            }
        }
        return matcher.appendTail(replaced).toString();
    }

    /// @throws UnusablePackageException as [#in(String)]
    SortedMap<String, String> in(Map<String, String> files) throws UnusablePackageException {
        var replaced = new TreeMap<String, String>();
        for (Map.Entry<String, String> file : files.entrySet()) {
            replaced.put(file.getKey(), in(file.getValue()));
        }
        return replaced;
    }
}
