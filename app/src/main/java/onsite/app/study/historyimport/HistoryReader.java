package onsite.app.study.historyimport;

import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.store.Journal;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ImportDateParser;
import onsite.app.platform.text.SizeLimit;
import onsite.app.study.historyimport.NearestTitles.Closeness;
import onsite.app.study.importpreview.ImportAnswers;
import onsite.app.study.importpreview.ImportQuestion.Choice;
import onsite.career.typed.InputParser;
import onsite.career.typed.ParseResult;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.text.HumanFormat;

/// Reads a list or a folder into solves, one for each problem.
public final class HistoryReader {
    public static final SizeLimit LIST_SIZE = new SizeLimit(20, "a list of problems", "Import it in parts.");

    private static final int NAMING_CELLS = 6;
    private static final int EASY_TO_CHECK = 10;

    /// Dates without a year, which [ListWords#DATE] doesn't find.
    private static final Pattern SHORT_DATE = Pattern.compile(
            "(?i)\\d\\d?[-/.]\\d\\d?\\.?|\\d\\d?(st|nd|rd|th)?[ -](jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)\\w*");

    private static final List<Choice> ORDERS = List.of(new Choice("mdy", "The month"), new Choice("dmy", "The day"));

    private final ProblemIndex index;
    private final Predicate<Language> installed;
    private final ZonedDateTime now;

    /// @param solves the best one for each problem
    /// @param matches one for each mention, in order
    record History(List<Solve> solves, List<Match> matches, Findings findings) {
        List<String> losses() {
            return findings.losses();
        }
    }

    /// @param key for a correction: the mention's place, and from the second one there, its position
    /// @param solve empty if the mention was skipped, or waits for an answer
    record Match(String key, Mention mention, Optional<Solve> solve) {}

    /// How much a text looks like a list of solved problems.
    public enum Resemblance {
        NONE,
        POSSIBLE,
        /// It has problems and dates, but also something that could be the back of a card.
        LIKELY,
        CERTAIN,
        /// It's a table of job applications.
        APPLICATIONS
    }

    /// The reason why somebody keeps a list of problems.
    public enum Purpose {
        SOLVED,
        /// It marks some as unsolved, or is a company's list without marks.
        TO_DO,
        /// It's long, and has neither marks nor dates.
        UNCLEAR,
        /// Hardly any of its lines name a problem.
        NONE
    }

    public HistoryReader(LoadedContent content, Predicate<Language> installed, ZonedDateTime now) {
        this.index = new ProblemIndex(content);
        this.installed = installed;
        this.now = now;
    }

    /// Tells a table of problems from a table of cards, by its first lines.
    public Resemblance resemblance(String text) {
        List<String> lines = text.lines()
                .filter(line -> !line.isBlank())
                .limit(100)
                .map(line -> HumanFormat.truncate(line, 500))
                .toList();
        long problems = lines.stream()
                .filter(line ->
                        Stream.of(line.split("[\t,;|]")).limit(NAMING_CELLS).anyMatch(this::namesProblem))
                .count();
        boolean isNumbered = 2
                        * lines.stream()
                                .filter(line -> line.matches("#?\\d{1,4}[.\t,;].*"))
                                .count()
                > lines.size();
        var table = new ProblemTableReader(index, String.join("\n", lines));
        if (table.listsApplications()) {
            return Resemblance.APPLICATIONS;
        }
        if ((problems > 0 || isNumbered) && table.isOnlyHistory()) {
            return Resemblance.CERTAIN;
        }
        if (lines.stream().anyMatch(this::hasProblemAndDate)) {
            return Resemblance.LIKELY;
        }
        return 4 * problems >= lines.size() ? Resemblance.POSSIBLE : Resemblance.NONE;
    }

    /// Reads the start of a text as a history, to tell whether it is one.
    public Purpose purpose(String text) {
        var answers = new ImportAnswers(Map.of());
        var findings = new Findings(false);
        ProblemListReader.readBlocks(index, text.lines().toList(), answers, findings);
        if (findings.skips().stream().anyMatch(skip -> skip.cause().equals(Findings.UNSOLVED))) {
            return Purpose.TO_DO;
        }
        if (new StatusQuestions(answers).cameUp() && !findings.columns().isEmpty()) {
            return Purpose.SOLVED;
        }
        if (new ProblemTableReader(index, text).hasFrequencies()) {
            return Purpose.TO_DO;
        }
        if (!answers.open().isEmpty() && !findings.columns().isEmpty()) {
            // Its rows wait for an answer about a column.
            boolean isShort = findings.originals().size() <= EASY_TO_CHECK;
            return isShort || new StatusQuestions(answers).hasColumn() ? Purpose.SOLVED : Purpose.UNCLEAR;
        }
        List<Solve> solves = match(findings, answers).solves();
        boolean hasOurs = solves.stream().anyMatch(solve -> solve.problem().isOurs());
        if (!hasOurs && findings.skips().size() > 2 * solves.size() + 2) {
            return Purpose.NONE;
        }
        boolean saysSolved = new StatusQuestions(answers).foundSolved()
                || solves.stream().anyMatch(solve -> solve.day().isPresent());
        return saysSolved || findings.mentions.size() <= EASY_TO_CHECK ? Purpose.SOLVED : Purpose.UNCLEAR;
    }

    ProblemIndex index() {
        return index;
    }

    private boolean hasProblemAndDate(String line) {
        List<String> cells = Stream.of(line.split("\t")).map(String::strip).toList();
        return cells.stream().anyMatch(HistoryReader::isDate)
                && cells.stream().anyMatch(cell -> namesProblem(cell) || isNearTitle(cell));
    }

    private static boolean isDate(String cell) {
        return SHORT_DATE.matcher(cell).matches()
                || ListWords.DATE
                        .matcher(cell)
                        .results()
                        .anyMatch(date -> 2 * date.group().length() >= cell.length());
    }

    private boolean isNearTitle(String cell) {
        return new EntryParser(index)
                .parse(cell)
                .filter(named -> named.isLabeled()
                        || !index.nearest(named.name(), Closeness.CLOSE).isEmpty())
                .isPresent();
    }

    private boolean namesProblem(String cell) {
        return HistoryColumn.LINK.holds(cell)
                || index.titled(cell).isPresent()
                || index.titled(ProblemName.parse(cell.strip()).title()).isPresent();
    }

    /// @param date as typed, for solves that have none; empty for six months ago
    /// @throws BadInputException if there's neither a problem nor a question
    public HistoryImport prepare(
            String list,
            SolutionFolder folder,
            String date,
            ImportAnswers answers,
            Journal journal,
            PracticeSnapshot known) {
        History history = read(list, folder, answers);
        if (history.solves().isEmpty() && answers.questions().isEmpty()) {
            String example = history.losses().isEmpty()
                    ? ""
                    : " It skipped " + history.losses().getFirst().replaceFirst("\\.?$", ".");
            throw new BadInputException("Onsite found no solved LeetCode problems there. It looks for files such as"
                    + " 1.two-sum.py or 0001-two-sum/solution.py, and lines such as 1. Two Sum." + example);
        }
        return prepare(history, date, answers, journal, known);
    }

    HistoryImport prepare(
            History history, String date, ImportAnswers answers, Journal journal, PracticeSnapshot known) {
        ParseResult<LocalDate> given =
                date.isBlank() ? ParseResult.of(now.toLocalDate().minusMonths(6)) : day(date);
        LocalDate assumed = given.found().orElseThrow(() -> new BadInputException(given.problem()));
        return new HistoryImport(index, history, assumed, now.getZone(), answers, journal, known);
    }

    History read(String list, SolutionFolder folder, ImportAnswers answers) {
        var findings = new Findings(false);
        readList(index, list, answers, findings);
        folder.read(findings);
        Set<Integer> mentioned = findings.mentions.stream().map(Mention::line).collect(Collectors.toSet());
        findings.addInstead(findings.originals().keySet().stream()
                .filter(line -> !mentioned.contains(line) && !answers.skips(Mention.place(line)))
                .flatMap(line -> answers.typed(Mention.place(line), index::corrected).stream()
                        .map(name -> Mention.inList(line, name, Mention.Origin.PLUGIN, "", "")))
                .toList());
        return match(findings, answers);
    }

    /// Decides which problem each mention means, unless the user has corrected that.
    History match(Findings findings, ImportAnswers answers) {
        ImportDateParser dates = dateParser(findings.mentions, answers);
        var matcher = new ProblemMatcher(index, answers, findings);
        Map<String, Integer> counts = new HashMap<>();
        List<Match> matches = new ArrayList<>();
        for (Mention found : findings.mentions) {
            int position = counts.merge(found.place(), 1, Integer::sum);
            String key = found.place() + (position == 1 ? "" : "." + position);
            Mention mention =
                    answers.typed(key, index::corrected).map(found::naming).orElse(found);
            ParseResult<LocalDate> day = day(dates.day(mention.date()));
            Optional<Solve> solve = Optional.empty();
            if (answers.skips(key)) {
                findings.skip(mention, "you left it out");
            } else if (day.found().isEmpty()
                    && !mention.date().isEmpty()
                    && mention.file().isEmpty()) {
                findings.skip(mention, day.problem());
            } else {
                solve = matcher.match(mention, key).map(problem -> solve(problem, mention, day.found()));
            }
            matches.add(new Match(key, mention, solve));
        }
        return new History(best(matches), matches, findings);
    }

    private static List<Solve> best(List<Match> matches) {
        Map<ExerciseId, Solve> best = new LinkedHashMap<>();
        matches.stream()
                .flatMap(match -> match.solve().stream())
                .forEach(solve -> best.merge(
                        solve.problem().id(),
                        solve,
                        (old, next) -> Solve.PREFERENCE.compare(old, next) > 0 ? old : next));
        // Tools have saved the same problem with its number and without.
        Set<String> links = new HashSet<>();
        best.values()
                .removeIf(solve -> !solve.problem().link().isEmpty()
                        && !links.add(solve.problem().link()));
        return List.copyOf(best.values());
    }

    static void readList(ProblemIndex index, String pasted, ImportAnswers answers, Findings findings) {
        String list = pasted.replace("\uFEFF", "").replace('\u00a0', ' ');
        if (list.lines().count() > 100_000) {
            throw new BadInputException("This list has more than 100,000 lines, the limit for one import.");
        }
        List<String> lines = list.lines().map(String::strip).toList();
        var page = new ProgressPageReader(lines);
        var table = new ProblemTableReader(index, list);
        if (!page.fits() && !table.asBoard().fits() && table.fits()) {
            table.read(answers, findings);
            return;
        }
        findings.keep(lines);
        if (page.fits()) {
            page.read(findings);
        } else if (table.asBoard().fits()) {
            table.asBoard().read(answers, findings);
        } else {
            new ProblemLineReader(index, lines, answers, findings).read();
        }
    }

    private ImportDateParser dateParser(List<Mention> mentions, ImportAnswers answers) {
        List<String> dates = mentions.stream().map(Mention::date).toList();
        Optional<ImportDateParser.Order> order = ImportDateParser.order(dates);
        Optional<String> ambiguous = ImportDateParser.ambiguous(dates);
        if (ambiguous.isPresent()) {
            order = answers.ask(
                            "dates",
                            "What comes first in " + ambiguous.get() + "?",
                            ORDERS,
                            order.map(ImportDateParser.Order::id))
                    .flatMap(id -> KebabCaseEnum.of(ImportDateParser.Order.class, id));
        }
        return new ImportDateParser(order, now.toLocalDate());
    }

    private ParseResult<LocalDate> day(String text) {
        LocalDate today = now.toLocalDate();
        ParseResult<LocalDate> refusal = ParseResult.refuse("Use a date between 2010 and today.");
        return InputParser.pastDate(text, today)
                .then(day -> day.isAfter(today) || day.getYear() < 2010 ? refusal : ParseResult.of(day));
    }

    private Solve solve(SolvedProblem problem, Mention mention, Optional<LocalDate> day) {
        String whyUnjudged = problem.isOurs() ? whyUnjudged(mention.file()) : "";
        if (!problem.isOurs() || !whyUnjudged.isEmpty()) {
            return new Solve(problem, mention, day, Optional.empty(), whyUnjudged);
        }
        SolutionFile file = mention.file().orElseThrow();
        var code = Submission.of(
                problem.id().slug(), Language.ofFileName(file.path()).orElseThrow(), file.code());
        return new Solve(problem, mention, day, Optional.of(code), "");
    }

    private String whyUnjudged(Optional<SolutionFile> file) {
        if (file.isEmpty()) {
            return "it has no code to run";
        }
        if (file.get().isTooLarge()) {
            return "the code is larger than 100 KB, the limit for an imported solution";
        }
        Optional<Language> language = Language.ofFileName(file.get().path());
        if (language.isEmpty() || language.get() == Language.SQL) {
            return "it doesn't judge " + file.get().path().replaceFirst(".*\\.", ".") + " files";
        }
        return installed.test(language.get()) ? "" : language.get().label() + " isn't installed";
    }
}
