package onsite.app.leetcode;

import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import onsite.app.coding.LeetCodeNumberParser;
import onsite.app.command.SourceFile;
import onsite.app.leetcode.ProblemMatcher.Origin;
import onsite.app.leetcode.ProblemMatcher.Task;
import onsite.app.terminal.BadInputException;
import onsite.app.text.TextLayout;
import onsite.career.typed.InputParser;
import onsite.career.typed.ParseResult;
import onsite.catalog.ProblemCatalog;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.text.HumanFormat;

/// Collects the solves in a list, or in the files of leetcode-export, LeetHub, leetcode-sync and the editor plugins.
public final class SolveParser {
    /// Solutions in any of LeetCode's languages, and statements.
    public static final String FILES = ".+\\.(java|py|go|cpp|js|ts|c|cc|cs|rs|kt|rb|swift|scala|php|dart|ex|sql|sh|md)";

    public static final String IGNORED = "\\..*|node_modules|venv|__pycache__|target|build|vendor";

    private static final String MONTH = "(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6}\\.?";
    private static final Pattern DATE = Pattern.compile("(?i)\\b(\\d{4}[-/.]\\d\\d?[-/.]\\d\\d?"
            + "|\\d\\d?[/.]\\d\\d?[/.]\\d{2,4}|(?:" + MONTH + " \\d\\d?,?|\\d\\d? " + MONTH + ") \\d{4})(?!\\d)");
    private static final Pattern LINK = Pattern.compile("leetcode(?:-cn)?\\.c(?:om|n)/problems/([a-z0-9-]+)");
    private static final Pattern RANGE = Pattern.compile("\\b(\\d{1,4})(?: ?[-–] ?(\\d{1,4}))?\\b");
    private static final Pattern DIFFICULTY = Pattern.compile("(?i)\\b(easy|medium|hard)\\b");
    private static final Pattern REFUSED = Pattern.compile("(Wrong Answer|Limit Exceeded|\\w Error)");

    /// Bullets, and the other columns of LeetCode's table.
    private static final String NOISE = "(?i)^[-*• ]+|\\[x]|#|\\b(easy|medium|med|hard)\\b\\.?|\\b[\\d.]{1,5}%";

    final List<Solve> solves = new ArrayList<>();
    final List<String> skipped = new ArrayList<>();
    final ZonedDateTime now;
    final LocalDate today;
    private final ProblemMatcher matcher;
    private final Predicate<Language> installed;

    /// @param code empty unless it's one of our problems, in an installed language
    record Solve(Task task, Difficulty difficulty, Optional<LocalDate> day, Optional<Submission> code) {}

    SolveParser(ProblemCatalog catalog, Predicate<Language> installed, ZonedDateTime now) {
        this.installed = installed;
        this.matcher = new ProblemMatcher(catalog);
        this.now = now;
        this.today = now.toLocalDate();
    }

    /// A line has numbers and ranges, a title with or without its number, or links; and maybe a date.
    void addLine(String line) {
        Optional<ParseResult<LocalDate>> day = find(DATE, line).map(this::date);
        String complaint = day.map(ParseResult::problem).orElse("");
        String rest = DATE.matcher(line).replaceFirst("").replaceAll(NOISE, "");
        rest = rest.replaceAll("(\\(\\)|[\\h,;|])++", " ").strip();
        List<String> names = new ArrayList<>();
        LINK.matcher(line).results().forEach(link -> names.add(link.group(1)));
        Origin origin = names.isEmpty() ? Origin.TEXT : Origin.SLUG;
        for (Matcher range = RANGE.matcher(rest.matches("[-–\\d ]+") ? rest : ""); range.find(); ) {
            int last = Integer.parseInt(range.group(range.group(2) == null ? 1 : 2));
            IntStream.rangeClosed(Integer.parseInt(range.group(1)), last).forEach(n -> names.add(String.valueOf(n)));
            if (solves.size() + names.size() > 10_000) {
                throw new BadInputException("This list has more problems than LeetCode does. Check its ranges.");
            }
        }
        int before = solves.size();
        for (String name : names.isEmpty() ? List.of(rest) : names) {
            Optional<Task> task = matcher.match(name, origin).filter(_ -> complaint.isEmpty());
            task.ifPresent(it -> add(it, line, day.flatMap(ParseResult::found), Optional.empty()));
        }
        if (solves.size() == before && !line.isBlank()) {
            skipped.add(TextLayout.cut(line.strip(), 100) + (complaint.isEmpty() ? "" : ": " + complaint));
        }
    }

    /// @param files text by path, with `/` between folders
    void addFiles(Map<String, String> files, Map<String, String> commits) {
        new TreeMap<>(files).forEach((path, text) -> {
            if (!path.matches(FILES)
                    || path.endsWith(".md")
                    || find(REFUSED, path).isPresent()) {
                return;
            }
            String parent = path.substring(0, path.lastIndexOf('/') + 1);
            String folder = parent.replaceAll("^.*/(?=.)|/", "");
            String stem = path.substring(parent.length(), path.lastIndexOf('.'));
            String source = SourceFile.markedCode(text.replace("\uFEFF", ""));
            Optional<Task> task = task(folder, stem, text);
            if (task.isEmpty() || source.isBlank() || text.contains("\0")) {
                skipped.add(TextLayout.cut(path, 160));
                return;
            }
            // LeetHub 3.0 writes the month first.
            Optional<LocalDate> day = find(DATE, stem.replaceFirst("(\\d\\d-\\d\\d)-(20\\d\\d)(-\\d\\d){3}$", "$2-$1"))
                    .or(() -> Optional.ofNullable(commits.get(path)))
                    .flatMap(found -> date(found).found());
            String about = files.getOrDefault(parent + "README.md", files.getOrDefault(parent + folder + ".md", text));

            ExerciseId id = task.get().id();
            Optional<Submission> code = Language.ofFileName(path)
                    .filter(_ -> id.is(ExerciseId.PROBLEM) && source.length() < Submission.SOURCE_BYTES_MAX / 3)
                    .filter(installed)
                    .map(language -> Submission.of(id.slug(), language, source));
            add(task.get(), parent + HumanFormat.truncate(about, 400), day, code);
        });
    }

    private Optional<Task> task(String folder, String stem, String text) {
        boolean isOwnFolder = stem.startsWith(folder) || stem.matches("solution|\\d{4}-\\d\\d-\\d\\d.*");
        if (isOwnFolder && folder.matches("[a-z0-9]+[-_][a-z0-9_-]+")) {
            // LeetHub sometimes puts two stray numbers first.
            return matcher.match(folder.replaceFirst("^\\d+-\\d+-(?=\\d{3,4}-[a-z]{2})", ""), Origin.SLUG);
        }
        Optional<String> header = LeetCodeNumberParser.aliasInHeader(text);
        String name = header.isEmpty() ? stem : header.get() + "." + stem.replaceFirst("^\\d+\\.", "");
        // In a problem's folder, `2.py` is a second solution.
        boolean isNamed = !name.matches("\\D*\\d+") || !folder.matches("\\d+[-_. ]+[a-zA-Z].*");
        return matcher.match(isNamed ? name : "", Origin.FILE).or(() -> matcher.match(folder, Origin.TEXT));
    }

    private void add(Task task, String about, Optional<LocalDate> day, Optional<Submission> code) {
        String difficulty = find(DIFFICULTY, about).orElse("").toLowerCase(Locale.ROOT);
        solves.add(new Solve(task, Difficulty.of(difficulty).orElse(Difficulty.MEDIUM), day, code));
    }

    ParseResult<LocalDate> date(String text) {
        ParseResult<LocalDate> refusal = ParseResult.refuse("Use a date between 2010 and today.");
        return InputParser.pastDate(text, today)
                .then(day -> day.isAfter(today) || day.getYear() < 2010 ? refusal : ParseResult.of(day));
    }

    private static Optional<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().findFirst().map(found -> found.group(1));
    }
}
