package onsite.app.leetcode;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.app.text.DisplaySanitizer;

/// Reads a list in which a line has numbers and ranges, a title with or without its number, or links. It may also have
/// a date, a difficulty and a status.
record ProblemLineReader(List<String> lines) {

    private static final Pattern RANGE = Pattern.compile("\\b0*(\\d{1,4})(?: ?[-–] ?0*(\\d{1,4}))?\\b");
    private static final Pattern ONLY_NUMBERS = Pattern.compile("#?\\d[-–#\\d\\s,;|]*");
    private static final Pattern BULLET = Pattern.compile("^(?:[-*•+]\\s*|\\d+[.)]\\s+(?=\\d+\\. |\\[[ xX]]))");
    private static final Pattern NEXT_TITLE = Pattern.compile("(?<=[\\p{L})])[,;] ?(?=\\d{1,4}\\. \\p{L})");
    private static final Pattern DOUBT =
            Pattern.compile("(?i)\\b(todo|unsolved|gave up|not (yet|done|solved)|(could|did|can|have)n?['’]t)\\b");
    private static final Pattern PERCENTAGE = Pattern.compile("\\b[\\d.]{1,5}%");

    /// Splits off the parts that may be a status: after punctuation, a checkbox, or an unmistakable last word.
    private static final Pattern PARTS = Pattern.compile(
            "(?i)[\\t,;|()]|\\s[-–—]+(?:\\s|$)|:\\s|(?<=\\[[ x]])|(?=\\[[ x]])"
                    + "|(?=[✓✔✅☑✗✘❌☐⬜])|(?<=[✓✔✅☑✗✘❌☐⬜])\\x{FE0F}?"
                    + "|(?<!not)\\s(?=(?:to ?do|(?:not )?(?:done|solved|started)|unsolved|in progress|attempted|failed|wrong answer)\\s*$)");

    void read(Findings findings) {
        String heading = "";
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            String bare = line.replaceAll("^[#* ]+|[:*]{1,3}$", "");
            if (ListWords.isStatus(bare)) {
                heading = bare;
            } else if (line.matches("#+ \\D.*|.*:")) {
                findings.skipLine(i + 1, line, "it's a heading");
            } else if (!line.isEmpty()) {
                for (String entry : NEXT_TITLE.split(line, -1)) {
                    readLine(i + 1, entry, heading, findings);
                }
            }
        }
    }

    /// @param heading the status of its section; may be empty
    private static void readLine(int number, String line, String heading, Findings findings) {
        Matcher dates = ListWords.DATE.matcher(BULLET.matcher(line).replaceFirst(""));
        String date = dates.find() ? dates.group() : "";
        List<String> parts = PARTS.splitAsStream(withoutStatistics(dates.replaceAll("")))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
        // "x" and "n" are also parts of Pow(x, n).
        List<String> statuses = parts.stream()
                .filter(part -> ListWords.isStatus(part) && !part.matches("\\w"))
                .toList();
        String status = statuses.isEmpty() ? heading : statuses.getFirst();
        String rest = parts.stream().filter(part -> !statuses.contains(part)).collect(Collectors.joining(" "));
        List<Mention> links = Mention.links(number, line, date);
        if (ListWords.meansUnsolved(status)) {
            findings.skipLine(number, line, "it's marked " + DisplaySanitizer.quoted(status));
        } else if (statuses.isEmpty() && DOUBT.matcher(rest).find()) {
            findings.skipLine(number, line, "its note suggests that you haven't solved it; mark it [x] if you have");
        } else if (!links.isEmpty()) {
            links.forEach(findings::add);
        } else if (ONLY_NUMBERS.matcher(rest).matches()) {
            readNumbers(number, withoutStatistics(dates.replaceAll("")), date, findings);
        } else if (!rest.isEmpty()) {
            findings.add(Mention.inList(number, ProblemName.parse(rest), Mention.Origin.USER, date, line));
        } else if (!date.isEmpty()) {
            findings.skipLine(number, line, "a date only counts on the line of its problem");
        }
    }

    /// Removes the other columns of LeetCode's list of problems.
    private static String withoutStatistics(String text) {
        return PERCENTAGE
                .matcher(ListWords.DIFFICULTY.matcher(text).replaceAll(""))
                .replaceAll("");
    }

    private static void readNumbers(int line, String text, String date, Findings findings) {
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
