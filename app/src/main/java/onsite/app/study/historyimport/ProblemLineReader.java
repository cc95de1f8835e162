package onsite.app.study.historyimport;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.study.historyimport.EntryParser.Named;
import onsite.app.study.historyimport.NearestTitles.Closeness;
import onsite.app.study.importpreview.ImportAnswers;

/// Reads a list in which a line has numbers and ranges, a title with or without its number, or links. It may also have
/// a date, a difficulty and a status.
record ProblemLineReader(ProblemIndex index, List<String> lines, ImportAnswers answers, Findings findings) {

    private static final Pattern RANGE = Pattern.compile("\\b0*(\\d{1,4})(?: ?[-–] ?0*(\\d{1,4}))?\\b");
    private static final Pattern ONLY_NUMBERS = Pattern.compile("#?\\d[-–#\\d\\s,;|]*");
    private static final Pattern BULLET = Pattern.compile("^(?:(?i:day|week) \\d+:\\s*|[-*•+>]\\s*){1,4}");

    /// A position before a checkbox or another number.
    private static final Pattern POSITION = Pattern.compile(
            "^(\\[[ xX]]\\s*)?\\d+[.)]\\s+(?=\\d+\\. |\\[[ xX]]|#\\d|\\d[-–#\\d\\s,;]*+(?:$|[·(\\[✓✔✅]))");

    private static final Pattern LONE_NUMBER = Pattern.compile("\\d{1,4}\\.?");
    private static final Pattern NEXT_TITLE = Pattern.compile("(?<=[\\p{L})])[,;] ?(?=\\d{1,4}\\. \\p{L})");

    /// Splits off the parts that may be a status: after punctuation, a checkbox, or an unmistakable last word.
    private static final Pattern PARTS = Pattern.compile(
            "(?i)[\\t,;|()·]|\\s[-–—]+(?:\\s|$)|:\\s|(?<=\\[[\\Wx]])|(?=\\[[\\Wx]])"
                    + "|(?=[✓✔✅☑✗✘❌☐⬜])|(?<=[✓✔✅☑✗✘❌☐⬜])\\x{FE0F}?"
                    + "|(?<!not)\\s(?=(?:to ?do|(?:not )?(?:done|solved|started)|unsolved|in progress|attempted|failed|wrong answer)\\s*$)");

    private static final Pattern HEADING = Pattern.compile("#+ (?!\\d+\\.? ).*|.*:\\**|\\*\\*\\D*\\*\\*:?");
    static final Pattern ABOUT_PROGRESS = Pattern.compile(
            "(?i)\\b(to.?(do|solve|try)|next|remaining|later|left|backlog|plan(ned)?|want|(un)?solved|done|completed|failed)\\b");

    /// A line without its bullet, date and statistics.
    ///
    /// @param text still has its punctuation and status
    /// @param parts those that aren't a status
    /// @param status empty if it has none
    private record Entry(String text, List<String> parts, String date, String status) {
        static Entry of(String line) {
            String unbulleted = BULLET.matcher(EntryParser.withoutMarkup(line)).replaceFirst("");
            Matcher dates = ListWords.DATE.matcher(POSITION.matcher(unbulleted).replaceFirst("$1"));
            String date = dates.find() ? dates.group() : "";
            String text = EntryParser.withoutStatistics(dates.replaceAll(""));
            List<String> parts = PARTS.splitAsStream(text)
                    .map(String::strip)
                    .filter(part -> !part.isEmpty())
                    .toList();
            // "x" and "n" are also parts of Pow(x, n).
            List<String> statuses = parts.stream()
                    .filter(part -> (ListWords.isStatus(part) && !part.matches("\\w")) || part.matches("\\[\\W]"))
                    .toList();
            List<String> others =
                    parts.stream().filter(part -> !statuses.contains(part)).toList();
            return new Entry(text, others, date, statuses.isEmpty() ? "" : statuses.getFirst());
        }

        /// With a made-up mark as its status, if it has no other.
        static Entry of(String line, LineMarks madeUp) {
            Entry entry = of(line);
            if (!entry.status().isEmpty()) {
                return entry;
            }
            LineMarks.Marked marked = madeUp.of(line);
            Entry rest = marked.mark().isEmpty() ? entry : of(marked.rest());
            return new Entry(rest.text(), rest.parts(), entry.date(), marked.mark());
        }

        String name() {
            return String.join(" ", parts);
        }

        boolean hasOnlyNumbers() {
            return ONLY_NUMBERS.matcher(withoutLabels(name())).matches();
        }
    }

    private static String withoutLabels(String text) {
        return text.replaceAll("(?i)\\b(leet ?code|lc) ?(?=#?\\d)", "");
    }

    /// The headings above a line; each may be empty.
    private record Section(String status, String date) {}

    /// @param all the marks of the whole list
    /// @param maySaySolved whether any line may be marked as solved, which leaves the others in doubt
    private record Marks(LineMarks madeUp, Set<String> all, boolean maySaySolved) {
        static Marks of(ProblemIndex index, List<String> lines) {
            var madeUp = new LineMarks(index, lines);
            Set<String> all = lines.stream()
                    .distinct()
                    .filter(line -> !HEADING.matcher(line).matches())
                    .map(line -> Entry.of(line, madeUp))
                    .filter(entry -> !entry.status().isEmpty() && !entry.text().equals(entry.status()))
                    .map(Entry::status)
                    .collect(Collectors.toSet());
            return new Marks(madeUp, all, !all.stream().allMatch(ListWords::isNo));
        }
    }

    void read() {
        var section = new Section("", "");
        List<String> joined = withNumbersJoined();
        Marks marks = Marks.of(index, findings.wantsUnsolved() ? List.of() : joined);
        Set<String> entryLevels = lines.stream()
                .filter(line -> line.startsWith("#") && !namesTopic(line) && namesProblem(line))
                .map(ProblemLineReader::level)
                .collect(Collectors.toSet());
        for (int i = 0; i < joined.size(); i++) {
            String line = joined.get(i);
            String bare = line.replaceAll("^[#* ]+|[:*]{1,3}$", "");
            boolean isHeading = isHeading(line, entryLevels);
            if (ListWords.isStatus(bare)
                    || (isHeading && ABOUT_PROGRESS.matcher(bare).find())) {
                section = new Section(bare, "");
            } else if (isHeading && ListWords.DATE.matcher(bare).matches()) {
                section = new Section(section.status(), bare);
            } else if (isHeading) {
                findings.skipHeading(i + 1, line);
            } else {
                for (String part : NEXT_TITLE.split(line, -1)) {
                    readLine(i + 1, part, section, marks);
                }
            }
        }
    }

    /// A copied web page has each number on a line of its own, above its title.
    private List<String> withNumbersJoined() {
        List<Integer> filled = IntStream.range(0, lines.size())
                .filter(i -> !lines.get(i).isEmpty())
                .boxed()
                .toList();
        List<String> joined = new ArrayList<>(lines);
        int numbers = 0;
        int pairs = 0;
        for (int i = 0; i < filled.size(); i++) {
            String line = lines.get(filled.get(i));
            String below = i + 1 < filled.size() ? lines.get(filled.get(i + 1)) : "";
            if (LONE_NUMBER.matcher(line).matches()) {
                numbers++;
                if (mayBeTitle(below)) {
                    pairs++;
                    joined.set(filled.get(i), "");
                    joined.set(filled.get(i + 1), line.replace(".", "") + ". " + below);
                }
            }
        }
        return pairs > 1 && 3 * pairs > 2 * numbers ? joined : lines;
    }

    private boolean mayBeTitle(String line) {
        Entry entry = Entry.of(line);
        return !HEADING.matcher(line).matches()
                && !entry.hasOnlyNumbers()
                && (named(entry).isPresent() || !Mention.links(0, line, "").isEmpty());
    }

    private Optional<Named> named(Entry entry) {
        return new EntryParser(index).parse(String.join(" · ", entry.parts()));
    }

    /// In a list of problems to do, a heading that names a problem is an entry. One that names a topic, too, as Binary
    /// Search does, is an entry only among others of its level.
    private boolean isHeading(String line, Set<String> entryLevels) {
        boolean looksLikeOne = HEADING.matcher(line).matches();
        if (!findings.wantsUnsolved() || !(looksLikeOne || line.matches("#+ \\d+\\.? \\p{L}.*"))) {
            return looksLikeOne;
        }
        if (namesTopic(line)) {
            return !entryLevels.contains(level(line));
        }
        boolean isNearTitle = named(Entry.of(line))
                .filter(found -> found.name().split().words().size() > 1)
                .filter(found -> findings.trySearch()
                        && !index.nearest(found.name(), Closeness.CLOSE).isEmpty())
                .isPresent();
        return !namesProblem(line) && !isNearTitle && (looksLikeOne || !entryLevels.contains(level(line)));
    }

    private static String level(String line) {
        return line.replaceFirst("[^#].*", "");
    }

    private boolean namesTopic(String line) {
        return named(Entry.of(line))
                .filter(found -> index.isTopic(found.name().title()))
                .isPresent();
    }

    private boolean namesProblem(String line) {
        return !Mention.links(0, line, "").isEmpty()
                || named(Entry.of(line)).stream()
                        .flatMap(found ->
                                Stream.of(found.name().text(), found.name().title()))
                        .anyMatch(title -> index.listed(title).isPresent());
    }

    private void readLine(int number, String line, Section section, Marks marks) {
        // A list of problems to do keeps a word that might be part of a title.
        Entry entry = findings.wantsUnsolved() ? Entry.of(line) : Entry.of(line, marks.madeUp());
        boolean hasLinks = !Mention.links(number, line, "").isEmpty();
        Optional<Named> named = hasLinks ? Optional.empty() : named(entry);
        if (named.isEmpty() && !hasLinks) {
            if (entry.name().chars().anyMatch(Character::isLetter)) {
                findings.skipHeading(number, line);
            } else if (!entry.date().isEmpty() && !findings.wantsUnsolved()) {
                findings.skipLine(number, line, "a date only counts beside a problem, or in a heading");
            } else if (line.contains("://")) {
                findings.skipLine(number, line, "it isn't a link to a problem on LeetCode or NeetCode");
            }
            return;
        }
        Optional<Boolean> isSolved = isSolved(number, entry, section, marks);
        if (isSolved.isEmpty()) {
            return; // until the user answers
        }
        String date = entry.date().isEmpty() ? section.date() : entry.date();
        List<Mention> links = Mention.links(number, line, date);
        if (!isSolved.get()) {
            findings.skipLine(number, line, Findings.UNSOLVED);
        } else if (hasLinks) {
            links.forEach(findings::add);
        } else if (entry.hasOnlyNumbers()) {
            readNumbers(number, withoutLabels(entry.text()), date);
        } else {
            severalTitles(entry)
                    .orElseGet(() -> named.stream().toList())
                    .forEach(each -> findings.add(each.at(number, Mention.Origin.USER, date, line)));
        }
    }

    /// For `Two Sum, 3Sum, Coin Change`, if each is a title and none may be a topic.
    private Optional<List<Named>> severalTitles(Entry entry) {
        boolean areTitles = entry.parts().size() > 1
                && entry.text().split("[,;]", -1).length == entry.parts().size()
                && entry.parts().stream().allMatch(part -> index.listed(part).isPresent() && !index.isTopic(part));
        List<Named> titles = entry.parts().stream()
                .map(part -> new Named(ProblemName.titled(part), false))
                .toList();
        return areTitles ? Optional.of(titles) : Optional.empty();
    }

    private Optional<Boolean> isSolved(int number, Entry entry, Section section, Marks marks) {
        if (findings.wantsUnsolved()) {
            return Optional.of(true);
        }
        var questions = new StatusQuestions(answers);
        if (entry.status().isEmpty() && ListWords.DOUBT.matcher(entry.name()).find()) {
            return questions.despiteNote(number, entry.name());
        }
        String status = entry.status().isEmpty() ? section.status() : entry.status();
        if (!status.isEmpty()) {
            return questions.meansSolved(status, marks.all());
        }
        return marks.maySaySolved() ? questions.unmarked() : Optional.of(true);
    }

    private void readNumbers(int line, String text, String date) {
        if (text.matches(".*[1-9]\\d{4}.*")) {
            findings.skipLine(line, text, "a problem's number has at most four digits");
            return;
        }
        for (MatchResult range : RANGE.matcher(text).results().toList()) {
            int first = Integer.parseInt(range.group(1));
            int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
            if (first == 0 || first > last) {
                findings.skipLine(line, range.group(), "numbers start at 1, and a range goes from low to high");
                continue;
            }
            for (int number = first; number <= last; number++) {
                findings.add(Mention.inList(line, ProblemName.of(number, ""), Mention.Origin.USER, date, ""));
            }
        }
    }
}
