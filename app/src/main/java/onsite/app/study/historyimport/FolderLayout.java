package onsite.app.study.historyimport;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.platform.command.LeetCodeNumberParser;
import onsite.app.study.historyimport.Mention.Origin;

/// The ways in which tools and people name their solutions. The first layout that fits a file reads it.
enum FolderLayout {
    /// `Data Structures & Algorithms/two-integer-sum/submission-0.py`
    NEETCODE {
        @Override
        Optional<Mention> read(SolutionFile file) {
            if (!file.stem().matches("submission-\\d+")) {
                return Optional.empty();
            }
            return Optional.of(Mention.of(file, ProblemName.titled(file.folder(1)), Origin.NEETCODE));
        }
    },

    /// `1.two-sum.py` with a comment such as `@lc id=1`, or IntelliJ's `[1]Two Sum.java` and `TwoSum.java`
    EDITOR_PLUGIN {
        @Override
        Optional<Mention> read(SolutionFile file) {
            ProblemName name = ProblemName.parse(file.stem());
            Optional<String> header = LeetCodeNumberParser.aliasInHeader(file.text());
            if (header.isPresent()) {
                return Optional.of(Mention.of(
                        file, ProblemName.of(ProblemName.parse(header.get()).number(), name.title()), Origin.PLUGIN));
            }
            if (name.number() == 0
                    && file.text().contains("leetcode submit region begin")
                    && file.folder(2).equals("editor")) {
                String slug =
                        file.stem().replaceAll("(?<=[A-Za-z0-9])(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
                return Optional.of(Mention.of(file, ProblemName.titled(slug), Origin.LEETCODE));
            }
            return file.stem().matches("\\[[1-9]\\d{0,3}].+")
                    ? Optional.of(Mention.of(file, name, Origin.PLUGIN))
                    : Optional.empty();
        }
    },

    /// `1-two-sum/2024-03-05 14.30.00 - Accepted.py`
    LEETCODE_EXPORT {
        @Override
        Optional<Mention> read(SolutionFile file) {
            return file.stem().matches("\\d{4}-\\d\\d-\\d\\d.* - Accepted.*")
                    ? inFolder(file, file.folder(1))
                    : Optional.empty();
        }
    },

    /// `problems/two_sum/solution.py` or `0001-two-sum/solution.py`
    LEETCODE_SYNC {
        @Override
        Optional<Mention> read(SolutionFile file) {
            boolean fits = file.folder(2).equals("problems")
                    || file.folder(1).matches("\\d{1,4}-.*")
                    || (file.folder(1).contains("-") && file.looksLikeLeetCode());
            return fits && file.stem().equals("solution") ? inFolder(file, file.folder(1)) : Optional.empty();
        }
    },

    /// `0001-two-sum/0001-two-sum.py`, or LeetSync's `1-two-sum/two-sum.py`
    LEETHUB {
        @Override
        Optional<Mention> read(SolutionFile file) {
            String folder = file.folder(1);
            String stem = file.stem().replaceFirst("(-\\d{2,4}){6}$", "");
            boolean repeatsFolder = stem.equals(folder) || stem.equals(folder.replaceFirst("^\\d+-", ""));
            boolean fits = repeatsFolder && (file.looksLikeLeetCode() || folder.matches("\\d{4}-.*"));
            return fits ? inFolder(file, folder) : Optional.empty();
        }
    },

    /// `Arrays/TwoSum.java` or `1. Two Sum/python/main.py`. Any other file's folder may be a topic, such as `Binary
    /// Search`.
    HAND_MADE {
        @Override
        Optional<Mention> read(SolutionFile file) {
            String name = file.stem();
            if (name.matches("\\d") && ProblemName.parse(file.folder(1)).number() > 0) {
                name = file.folder(1); // a second solution
            }
            for (int level = 1;
                    GENERIC.matcher(name).matches() && !file.folder(level).isEmpty();
                    level++) {
                name = file.folder(level);
            }
            return Optional.of(Mention.of(file, ProblemName.parse(name), Origin.USER));
        }
    };

    private static final Pattern GENERIC = Pattern.compile(
            "(?i)(solutions?|sol|main|index|code|answer|attempt|approach|v|src|lib|mod"
                    + "|java|python|py|go|cpp|js|ts|javascript|typescript|rust)([-_ ]?\\d)?|solution[-_ ][a-z]+|\\d{4}-\\d\\d-\\d\\d");

    abstract Optional<Mention> read(SolutionFile file);

    static Mention mentionOf(SolutionFile file) {
        return Stream.of(values())
                .flatMap(layout -> layout.read(file).stream())
                .findFirst()
                .orElseThrow();
    }

    private static Optional<Mention> inFolder(SolutionFile file, String folder) {
        if (!folder.matches("[a-z0-9][a-z0-9_'(),-]*")) {
            return Optional.empty();
        }
        String slug =
                folder.replaceFirst("^\\d+-\\d+-(?=\\d{3,4}-[a-z]{2})", ""); // LeetHub sometimes adds stray numbers
        ProblemName name = Character.isDigit(slug.charAt(0)) ? ProblemName.parse(slug) : ProblemName.titled(slug);
        return Optional.of(Mention.of(file, name, Origin.LEETCODE));
    }
}
