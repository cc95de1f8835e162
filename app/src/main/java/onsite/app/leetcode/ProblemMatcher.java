package onsite.app.leetcode;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.coding.LeetCodeNumberParser;
import onsite.app.practice.FilteredProblemList;
import onsite.app.text.TextLayout;
import onsite.catalog.ProblemCatalog;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;
import onsite.exercise.text.HumanFormat;

/// Matches numbers and titles to those of our problems that have a LeetCode number.
final class ProblemMatcher {
    /// leetcode-export and leetcode-sync write internal ids, which differ above this: 704 is `0792-binary-search`.
    private static final int SAME_ID_MAX = 690;

    private final Map<Integer, Problem> byNumber = new HashMap<>();
    private final Map<String, Optional<Problem>> byTitle = new HashMap<>();

    /// A file's number is right. In text, it may only count lines or chapters. Beside a slug, it may be an id.
    enum Origin {
        FILE,
        TEXT,
        SLUG
    }

    /// One of our problems, or an exercise from another site, which has a link if its slug is known.
    record Task(ExerciseId id, String name, String link) {}

    ProblemMatcher(ProblemCatalog catalog) {
        for (Problem problem : catalog.problems().values()) {
            FilteredProblemList.leetCodeNumber(problem.aliases()).ifPresent(number -> {
                byNumber.put(Integer.valueOf(number), problem);
                // Aliases in lower case are only search words, and a title that two problems have means neither.
                Stream.concat(Stream.of(problem.name()), problem.aliases().stream())
                        .filter(title -> !Character.isLowerCase(title.charAt(0)))
                        .forEach(title ->
                                byTitle.merge(key(title), Optional.of(problem), (a, _) -> a.filter(problem::equals)));
            });
        }
    }

    private static String key(String title) {
        return title.toLowerCase(Locale.ROOT).replaceAll("[ -]i$|[^a-z0-9]", "");
    }

    /// @param name such as `0001-two-sum`, `[1]Two Sum`, `1` or `two_sum`
    Optional<Task> match(String name, Origin origin) {
        int number =
                Integer.parseInt(LeetCodeNumberParser.alias(name).orElse("0").replaceAll("\\D", ""));
        String title = number == 0 ? name : name.replaceFirst("^\\D*\\d+[-_.:)\\]\\s]*", "");
        boolean isNumbered = number > 0 && (origin != Origin.SLUG || number <= SAME_ID_MAX);
        Optional<Problem> numbered = Optional.ofNullable(isNumbered ? byNumber.get(number) : null);
        Optional<Problem> ours = numbered.filter(_ -> origin == Origin.FILE)
                .or(() -> byTitle.getOrDefault(key(name), byTitle.getOrDefault(key(title), Optional.empty())))
                .or(() -> numbered.filter(problem -> resembles(title, problem)));
        if (ours.isPresent() || numbered.isPresent() || (!isNumbered && origin != Origin.SLUG)) {
            return ours.map(problem -> new Task(ExerciseId.problem(problem.slug()), problem.name(), ""));
        }
        String slug = title.replace('_', '-');
        boolean isSlug = slug.matches(origin == Origin.SLUG ? "[a-z0-9-]{1,200}" : "[a-z0-9]{1,30}-[a-z0-9-]{1,170}");
        String words = TextLayout.cut(HumanFormat.capitalize(isSlug ? slug.replace('-', ' ') : title), 55);
        return Optional.of(new Task(
                ExerciseId.own("leetcode-" + (isNumbered ? number : "x" + Integer.toHexString(slug.hashCode()))),
                words.isBlank() ? "LeetCode " + number : (isNumbered ? number + ". " : "") + words,
                isSlug ? "https://leetcode.com/problems/" + slug + "/" : ""));
    }

    /// One word in common is enough, because LeetCode renames problems. A translated title has no words to compare.
    private static boolean resembles(String title, Problem problem) {
        String known = key(problem.name() + problem.aliases());
        Stream<String> words = Stream.of(title.toLowerCase(Locale.ROOT).split("[^a-z]+"));
        return key(title).length() < 3 || words.anyMatch(word -> word.length() > 2 && known.contains(word));
    }
}
