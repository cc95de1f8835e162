package onsite.app.study.historyimport;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.problemlists.FilteredProblemList;
import onsite.app.platform.problemlists.ListedProblem;
import onsite.app.platform.problemlists.MissingProblem;
import onsite.app.platform.registry.CustomExercise;
import onsite.app.study.historyimport.ListPlacement.Found;
import onsite.app.study.historyimport.ListPlacement.Unplaced;
import onsite.app.study.historyimport.NearestTitles.Closeness;
import onsite.app.study.historyimport.ProblemIndex.Entry;
import onsite.app.study.importpreview.ImportAnswers;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.exercise.text.HumanFormat;

/// Reads a list of problems to work through, in any format that a history can have. It never guesses. A problem is
/// missing only if no problem here has its LeetCode number or link; any other line that it can't identify is
/// [ListPlacement.Unplaced].
public final class ProblemListReader {
    private static final int SUGGESTIONS_MAX = 3;
    private static final int SHOWN_LENGTH_MAX = 160;

    /// The candidate's choice for a line, which [#choose] adds to its end.
    private static final Pattern CHOICE = Pattern.compile(" ?\\[onsite: ([a-z0-9-]+)]$");

    /// The choice for a line that names a problem which Onsite lacks.
    public static final Slug ELSEWHERE = new Slug("elsewhere");

    /// The choice for a line that names no problem.
    static final Slug NOTHING = new Slug("nothing");

    private static final Pattern NUMBERED = Pattern.compile("\\[onsite: leetcode-([1-9]\\d{0,3})]$");

    private static final Pattern TABLE_RULE = Pattern.compile("(?=.*\\|)(?=.*-)[-:|\\s]+");

    private final Map<Slug, Problem> problems;
    private final ProblemIndex index;

    public ProblemListReader(LoadedContent content) {
        this(content, new ProblemIndex(content));
    }

    ProblemListReader(LoadedContent content, ProblemIndex index) {
        this.problems = content.catalog().problems();
        this.index = index;
    }

    /// The choice for a line that means a LeetCode problem which Onsite lacks.
    static Slug numbered(int number) {
        return new Slug("leetcode-" + number);
    }

    /// Returns the text with a note that a line means this problem.
    ///
    /// @param number of a line that the text has, from 1
    public static String choose(String text, int number, Slug problem) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        String line = CHOICE.matcher(lines.get(number - 1)).replaceFirst("");
        lines.set(number - 1, line + " [onsite: " + problem.text() + "]");
        return String.join("\n", lines);
    }

    /// The text as the candidate wrote it.
    public static String withoutChoices(String text) {
        return text.lines().map(line -> CHOICE.matcher(line).replaceFirst("")).collect(Collectors.joining("\n"));
    }

    /// Whether the list marks some problems as solved, or has marks that might mean that.
    ///
    /// @throws BadInputException if the list has too many problems or columns
    public boolean hasMarks(String text) {
        var answers = new ImportAnswers(Map.of());
        readBlocks(index, withoutChoices(text).lines().toList(), answers, new Findings(false));
        return new StatusQuestions(answers).foundMarks();
    }

    /// The work of all searches for similar titles so far.
    long comparisons() {
        return index.comparisons();
    }

    /// @throws BadInputException if the list has too many problems or columns
    public ListPlacement read(String text) {
        return read(text, new ImportAnswers(Map.of()), new Findings(true));
    }

    /// @param answers about its columns. A line that's unclear is unplaced, and isn't asked about
    ListPlacement read(String text, ImportAnswers answers, Findings findings) {
        var result = new Result(text.lines().toList());
        readBlocks(index, result.lines, answers, findings);
        var matcher = new ProblemMatcher(index, new ImportAnswers(Map.of()), findings);
        Set<Integer> seen = new HashSet<>();
        for (Mention mention : findings.mentions) {
            if (!seen.add(mention.line())) {
                result.shared.add(mention.line());
            }
        }
        findings.unreadLines().forEach(number -> result.leave(number, List.of()));
        boolean hasLeetCodeNumbers = hasLeetCodeNumbers(findings);
        for (Mention mention : findings.mentions) {
            RowDetails row = findings.details(mention.line());
            if (hasLeetCodeNumbers && mention.origin() == Mention.Origin.LEETCODE && row.number() > 0) {
                placeByNumber(mention, row, result);
            } else {
                place(mention, findings, matcher, result);
            }
        }
        return result.placement(findings);
    }

    /// Reads each Markdown table by itself, and the text between them, too.
    static void readBlocks(ProblemIndex index, List<String> lines, ImportAnswers answers, Findings findings) {
        List<Integer> starts = new ArrayList<>(List.of(0));
        boolean isInTable = false;
        for (int i = 0; i < lines.size(); i++) {
            boolean isHeader = i + 1 < lines.size()
                    && lines.get(i).contains("|")
                    && TABLE_RULE.matcher(lines.get(i + 1)).matches();
            if (isHeader
                    || (isInTable
                            && !lines.get(i).contains("|")
                            && !lines.get(i).isBlank())) {
                starts.add(i);
                isInTable = isHeader;
            }
        }
        starts.add(lines.size());
        for (int i = 0; i + 1 < starts.size(); i++) {
            findings.continueAfter(starts.get(i));
            String block = String.join("\n", lines.subList(starts.get(i), starts.get(i + 1)));
            HistoryReader.readList(index, block, answers, findings);
        }
    }

    /// Whether the numbers beside a table's links are LeetCode's, judging by the problems that we have.
    private boolean hasLeetCodeNumbers(Findings findings) {
        List<Boolean> agree = findings.mentions.stream()
                .filter(mention -> mention.origin() == Mention.Origin.LEETCODE)
                .filter(mention -> findings.details(mention.line()).number() > 0)
                .flatMap(mention -> index.titled(mention.name().title()).stream()
                        .map(entry -> entry.number()
                                == findings.details(mention.line()).number()))
                .toList();
        int agreeing = Collections.frequency(agree, true);
        // Two Sum is number 1 also in a table that counts its rows.
        return agreeing > 1 && 10 * agreeing >= 9 * agree.size();
    }

    /// LeetCode changes titles and links, but never numbers. If a row names two of our problems, the candidate
    /// decides.
    private void placeByNumber(Mention link, RowDetails row, Result result) {
        Optional<Entry> numbered = index.numbered(row.number());
        Optional<Entry> linked = index.titled(link.name().title());
        List<Problem> ours = Stream.concat(linked.stream(), numbered.stream())
                .map(Entry::problem)
                .distinct()
                .toList();
        if (ours.size() > 1) {
            result.leave(link.line(), ours);
        } else if (ours.size() == 1) {
            result.place(link.line(), ours.getFirst());
        } else {
            result.miss(
                    link.line(),
                    missing(SolvedProblem.elsewhere(row.number(), link.name().title(), link.origin()), row));
        }
    }

    /// A table's own title is better than one that's made from a link.
    private static MissingProblem missing(SolvedProblem found, RowDetails row) {
        boolean hasTitle = !found.link().isEmpty()
                && !row.title().isEmpty()
                && !row.title().contains("/problems/");
        String written = row.title().replaceFirst("^\\d+\\. ", "");
        String title = hasTitle
                ? written
                : MissingProblem.named(found.name(), "", Optional.empty()).title();
        return new MissingProblem(
                found.number(),
                HumanFormat.truncate(title, CustomExercise.NAME_MAX - 10),
                found.link(),
                row.difficulty());
    }

    private void place(Mention mention, Findings findings, ProblemMatcher matcher, Result result) {
        RowDetails row = findings.details(mention.line());
        Optional<SolvedProblem> match = matcher.match(mention, mention.place());
        Optional<Problem> ours = match.filter(SolvedProblem::isOurs)
                .map(found -> problems.get(found.id().slug()));
        Optional<Problem> named = index.named(mention.name().title());
        boolean hasOnlyTitle = mention.origin().isByUser() && !matcher.goesByNumber(mention);
        boolean isMissing = match.filter(found -> found.number() > 0 || mention.origin() == Mention.Origin.LEETCODE)
                .isPresent();
        if (ours.isPresent()) {
            result.place(mention.line(), ours.get());
        } else if (named.isPresent() && hasOnlyTitle) {
            result.place(mention.line(), named.get());
        } else if (isMissing && named.isEmpty()) {
            result.miss(mention.line(), missing(match.orElseThrow(), row));
        } else {
            Stream<Problem> asked = matcher.offeredFor(mention).stream().map(Entry::problem);
            List<Problem> near = findings.trySearch() ? index.nearest(mention.name(), Closeness.NEAR) : List.of();
            // A table's row with a link is a problem whatever the candidate answers, so it keeps its place.
            if (mention.origin() == Mention.Origin.LEETCODE && !row.title().isEmpty()) {
                result.miss(
                        mention.line(),
                        missing(SolvedProblem.elsewhere(0, mention.name().title(), mention.origin()), row));
            }
            result.leave(
                    mention.line(),
                    Stream.of(named.stream(), asked, near.stream())
                            .flatMap(each -> each)
                            .distinct()
                            .limit(SUGGESTIONS_MAX)
                            .toList());
        }
    }

    /// Collects the outcome of each line. The candidate's choice for a line settles it.
    private final class Result {
        /// Without the choices.
        private final List<String> lines = new ArrayList<>();

        private final Map<Integer, Problem> chosen = new HashMap<>();
        private final Set<Integer> elsewhere = new HashSet<>();
        private final Set<Integer> ignored = new HashSet<>();

        /// The lines that name several problems. A choice for one of those is about the one that's unclear.
        private final Set<Integer> shared = new HashSet<>();

        private final Map<Integer, List<ListedProblem>> placed = new TreeMap<>();
        private final Map<Integer, Unplaced> unplaced = new TreeMap<>();

        Result(List<String> written) {
            for (String line : written) {
                Matcher choice = CHOICE.matcher(line);
                Optional<Problem> problem = Optional.of(choice)
                        .filter(Matcher::find)
                        .map(found -> found.group(1))
                        .filter(Slug::isSlug)
                        .map(slug -> problems.get(new Slug(slug)));
                lines.add(choice.replaceFirst(""));
                if (line.endsWith("[onsite: " + ELSEWHERE + "]")) {
                    elsewhere.add(lines.size());
                }
                if (line.endsWith("[onsite: " + NOTHING + "]")) {
                    ignored.add(lines.size());
                }
                Matcher numbered = NUMBERED.matcher(line);
                if (numbered.find()) {
                    var other = SolvedProblem.elsewhere(Integer.parseInt(numbered.group(1)), "", Mention.Origin.USER);
                    add(lines.size(), missing(other, RowDetails.NONE));
                    ignored.add(lines.size());
                }
                problem.ifPresent(found -> chosen.put(lines.size(), found));
            }
            chosen.forEach((number, problem) -> add(number, new ListedProblem.Ours(problem.slug())));
        }

        private boolean isSettled(int number) {
            return chosen.containsKey(number) || ignored.contains(number);
        }

        private void add(int number, ListedProblem problem) {
            placed.computeIfAbsent(number, _ -> new ArrayList<>()).add(problem);
        }

        void place(int number, Problem problem) {
            if (elsewhere.contains(number) && !shared.contains(number)) {
                leave(number, List.of());
            } else if (!isSettled(number) || (shared.contains(number) && !ignored.contains(number))) {
                add(number, new ListedProblem.Ours(problem.slug()));
            }
        }

        void miss(int number, MissingProblem problem) {
            if (!isSettled(number)) {
                add(number, problem);
            }
        }

        void leave(int number, List<Problem> nearest) {
            if (elsewhere.contains(number)) {
                String title = HumanFormat.truncate(shown(number), CustomExercise.NAME_MAX - 10);
                placed.computeIfAbsent(
                        number, _ -> new ArrayList<>(List.of(new MissingProblem(0, title, "", Optional.empty()))));
            } else if (!isSettled(number)) {
                unplaced.putIfAbsent(number, new Unplaced(number, shown(number), nearest));
            }
        }

        private String shown(int number) {
            String line = lines.get(number - 1).strip();
            String plain = EntryParser.withoutMarkup(line);
            return HumanFormat.truncate(plain.isEmpty() ? line : plain, SHOWN_LENGTH_MAX);
        }

        ListPlacement placement(Findings findings) {
            Set<ExerciseId> seen = new HashSet<>();
            List<Found> found = new ArrayList<>();
            placed.forEach((number, named) -> named.stream()
                    .filter(problem -> seen.add(problem.id()))
                    .forEach(problem -> found.add(new Found(
                            number,
                            shown(number),
                            problem,
                            findings.details(number).frequency()))));
            var order = FrequencyOrder.of(
                    found.stream()
                            .flatMapToDouble(row -> row.frequency().stream())
                            .boxed()
                            .toList(),
                    found.stream()
                            .map(row -> leetCodeNumber(row.problem()))
                            .filter(number -> number > 0)
                            .toList());
            return new ListPlacement(found, List.copyOf(unplaced.values()), order);
        }

        /// 0 if it isn't known.
        private int leetCodeNumber(ListedProblem row) {
            return switch (row) {
                case MissingProblem missing -> missing.number();
                case ListedProblem.Ours(Slug slug) ->
                    Optional.ofNullable(problems.get(slug))
                            .flatMap(problem -> FilteredProblemList.leetCodeNumber(problem.aliases()))
                            .map(Integer::valueOf)
                            .orElse(0);
            };
        }
    }
}
