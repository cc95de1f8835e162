package onsite.app.study.historyimport;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A place in a list or a folder that says that somebody solved a problem.
///
/// @param place such as `line 4`, or a file's path
/// @param line from 1; 0 for a file
/// @param date as written; empty if there is none
/// @param about nearby text that may name the difficulty
/// @param attempt orders the solutions of one problem; 0 if they aren't numbered
record Mention(
        String place,
        int line,
        ProblemName name,
        Origin origin,
        String date,
        String about,
        Optional<SolutionFile> file,
        int attempt) {
    private static final Pattern LINK =
            Pattern.compile("(leetcode(?:-cn)?\\.c(?:om|n)|neetcode\\.io)/problems/([a-zA-Z0-9-]+)");

    /// Who chose the name, and so how far it can be trusted.
    enum Origin {
        /// An editor plugin, or the user's correction. Its number is right.
        PLUGIN,
        /// LeetCode: it's a slug, but a number beside it may be an internal id.
        LEETCODE,
        NEETCODE,
        /// The user, who marked the number as LeetCode's, as in `LC 322`.
        LABELED,
        /// The user, in a table's column of problems.
        TABLE,
        /// The user, whose numbers may count something else, and whose text may not be a problem at all.
        USER;

        boolean isByUser() {
            return this == LABELED || this == TABLE || this == USER;
        }
    }

    static String place(int line) {
        return "line " + line;
    }

    static Mention inList(int line, ProblemName name, Origin origin, String date, String about) {
        return new Mention(place(line), line, name, origin, date, about, Optional.empty(), 0);
    }

    static Mention of(SolutionFile file, ProblemName name, Origin origin) {
        return new Mention(file.path(), 0, name, origin, file.date(), file.about(), Optional.of(file), file.attempt());
    }

    /// The same place, date and code, for the problem that the user chose.
    Mention naming(ProblemName chosen) {
        return new Mention(place, line, chosen, Origin.PLUGIN, date, about, file, attempt);
    }

    Mention withoutNumber() {
        return new Mention(place, line, ProblemName.titled(name.text()), origin, date, about, file, attempt);
    }

    Mention linesLater(int lines) {
        return lines == 0 ? this : inList(line + lines, name, origin, date, about);
    }

    /// One for each link to a problem in a text.
    static List<Mention> links(int line, String text, String date) {
        return LINK.matcher(text)
                .results()
                .map(link -> inList(
                        line,
                        ProblemName.titled(link.group(2)),
                        link.group(1).startsWith("neet") ? Origin.NEETCODE : Origin.LEETCODE,
                        date,
                        text))
                .toList();
    }
}
