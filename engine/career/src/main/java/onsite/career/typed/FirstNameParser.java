package onsite.career.typed;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Extracts the name to greet a person by.
final class FirstNameParser {
    private static final Pattern TITLE =
            Pattern.compile("(?i)(dr|prof|professor|mr|mrs|ms|mx|miss|sir|herr|frau|mme)\\.?");
    private static final Pattern NO_NAME =
            Pattern.compile("(?i)(the|recruit\\w*|talent|hr|hiring|team|manager|engineer\\w*|senior|technical"
                    + "|sourcer|head|lead|director|founder|ceo|cto|vp|ph\\.?d|mba|jr|sr|tbd"
                    + "|unknown|n/a)\\.?|.*[@0-9].*|\\P{L}*");

    private FirstNameParser() {}

    static String first(String text) {
        String[] parts = text.replaceAll("\\(.*?\\)|<.*?>|\"| [-–—|] .*| (at|from) .*", " ")
                .split(",", -1);
        List<String> words = words(parts[0]);
        List<String> second = parts.length > 1 ? words(parts[1]) : List.of();
        // "Chen, Maya" and "van der Berg, Anna", but not "Maya Chen, Acme" or "Maya, recruiter".
        boolean isSurname = words.stream().filter(word -> !isTitle(word)).count() == 1
                || (!words.isEmpty() && words.getFirst().matches("(?i)van|von|de|del|da|di|la|le|al"));
        if (isSurname && !second.isEmpty() && second.stream().noneMatch(FirstNameParser::isNoName)) {
            return given(second.stream().filter(word -> !isTitle(word)).toList());
        }
        List<String> names = words.stream().filter(word -> !isTitle(word)).toList();
        if (names.stream().anyMatch(word -> word.equalsIgnoreCase("team"))) {
            return "";
        }
        // "Dr. Chen" has no first name.
        return names.size() == 1 && words.size() > 1 ? String.join(" ", words) : given(names);
    }

    private static String given(List<String> words) {
        List<String> names = words.stream().filter(word -> !isNoName(word)).toList();
        if (names.isEmpty()) {
            return "";
        }
        String first = names.getFirst();
        if (first.matches("\\p{L}\\.")) {
            return String.join(" ", names);
        }
        // "CHEN Maya" puts the surname first.
        if (isShouted(first) && names.size() > 1 && !isShouted(names.getLast())) {
            return names.getLast();
        }
        int initial = first.offsetByCodePoints(0, 1);
        String rest = first.substring(initial);
        return first.substring(0, initial).toUpperCase(Locale.ROOT)
                + (isShouted(first) ? rest.toLowerCase(Locale.ROOT) : rest);
    }

    private static List<String> words(String text) {
        return Stream.of(text.split(" ")).filter(word -> !word.isEmpty()).toList();
    }

    private static boolean isTitle(String word) {
        return TITLE.matcher(word).matches();
    }

    private static boolean isNoName(String word) {
        return NO_NAME.matcher(word).matches();
    }

    private static boolean isShouted(String word) {
        return word.matches("\\p{Lu}{3,}");
    }
}
