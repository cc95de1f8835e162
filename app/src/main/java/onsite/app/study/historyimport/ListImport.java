package onsite.app.study.historyimport;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.problemlists.ListedProblem;
import onsite.app.platform.problemlists.MissingProblem;
import onsite.app.platform.problemlists.ProblemList;
import onsite.app.platform.registry.PersonalList;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.export.ImportReceipt;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.study.historyimport.HistoryReader.History;
import onsite.app.study.historyimport.ListPlacement.Found;
import onsite.app.study.historyimport.ListPlacement.Unplaced;
import onsite.app.study.importpreview.ImportAnswers;
import onsite.app.study.importpreview.ImportPreview;
import onsite.app.study.importpreview.PendingImport;
import onsite.app.study.importpreview.SideBySide;
import onsite.app.study.importpreview.SideBySide.Row;
import onsite.app.study.importpreview.SideBySide.Toggle;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.exercise.text.HumanFormat;

/// A list of problems to work through, and those that it marks as solved. One Undo takes back both.
///
/// A saved list is read again whenever it's edited, so the user's corrections go into its text, as choices.
public final class ListImport implements PendingImport {
    private static final String NAME = "name";
    private static final String SOLVED = "solved ";
    private static final String YES = "yes";
    private static final String NO = "no";

    private final LoadedContent content;
    private final ProblemIndex index;
    private final Journal journal;
    private final Findings findings = new Findings(true);
    private final Set<Integer> dropped = new HashSet<>();
    private final ListPlacement placement;
    private final PersonalList list;
    private final History history;
    private final HistoryImport solved;
    private final int openQuestions;

    /// @param source a file's name or path, or `-` for pasted text
    /// @param date as typed, for solves that have none; empty for six months ago
    public record Input(String source, String text, String date) {}

    /// @throws BadInputException if the list is too long, or has no problem that Onsite can identify
    public ListImport(
            LoadedContent content,
            HistoryReader histories,
            Input input,
            ImportAnswers answers,
            Journal journal,
            PracticeSnapshot known) {
        this.content = content;
        this.index = histories.index();
        this.journal = journal;
        var reader = new ProblemListReader(content, index);
        String text = corrected(input.text(), reader, answers);
        placement = reader.read(text, answers, new Findings(true));
        if (findings.originals().isEmpty()) {
            throw new BadInputException(
                    "Onsite found no problems there. Put a LeetCode number, title or link on each line.");
        }
        String name = answers.typed(NAME, Optional::of).orElseGet(() -> nameOf(input.source()));
        list = placement.toList(freeName(name), text.length() > PersonalList.TEXT_MAX ? "" : text, Optional.empty());

        var marks = new Findings(false);
        if (reader.hasMarks(input.text()) || new StatusQuestions(answers).hasColumn()) {
            List<String> written =
                    ProblemListReader.withoutChoices(input.text()).lines().toList();
            ProblemListReader.readBlocks(index, written, answers, marks);
        }
        if (!new StatusQuestions(answers).cameUp()) {
            marks.mentions.clear(); // a history without marks is all solved, but a list is all to do
        }
        history = histories.match(withCheckBoxes(marks, answers), answers);
        solved = histories.prepare(history, input.date(), answers, journal, known);
        openQuestions = answers.open().size();
    }

    /// The text, with a choice for each line that the user's answers changed.
    private String corrected(String text, ProblemListReader reader, ImportAnswers answers) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        Set<ListedProblem> evident =
                reader.read(text).found().stream().map(Found::problem).collect(Collectors.toSet());
        for (Found found : reader.read(text, answers, findings).found()) {
            if (!evident.contains(found.problem()) && found.problem() instanceof ListedProblem.Ours(Slug slug)) {
                lines.set(found.number() - 1, ProblemListReader.choose(lines.get(found.number() - 1), 1, slug));
            }
        }
        for (int number : findings.originals().keySet()) {
            String key = Mention.place(number);
            String line = lines.get(number - 1);
            if (answers.skips(key)) {
                dropped.add(number);
            }
            Optional<Slug> choice = dropped.contains(number)
                    ? Optional.of(ProblemListReader.NOTHING)
                    : answers.typed(key, this::choice);
            choice.ifPresent(slug -> lines.set(number - 1, ProblemListReader.choose(line, 1, slug)));
        }
        return String.join("\n", lines);
    }

    private Optional<Slug> choice(String typed) {
        if (typed.equals(ProblemMatcher.OTHER.id())) {
            return Optional.of(ProblemListReader.ELSEWHERE);
        }
        return index.corrected(typed)
                .map(name -> index.numbered(name.number())
                        .map(entry -> entry.problem().slug())
                        .orElse(ProblemListReader.numbered(name.number())))
                .or(() -> index.named(typed).map(Problem::slug));
    }

    /// Applies the rows that the user checked or unchecked.
    private Findings withCheckBoxes(Findings marks, ImportAnswers answers) {
        marks.mentions.removeIf(mention -> isAnswered(mention.line(), NO, answers));
        Set<Integer> marked = marks.mentions.stream().map(Mention::line).collect(Collectors.toSet());
        marks.addInstead(placement.found().stream()
                .filter(found -> isAnswered(found.number(), YES, answers) && !marked.contains(found.number()))
                .flatMap(found -> index.corrected(label(found.problem())).stream()
                        .map(name -> Mention.inList(found.number(), name, Mention.Origin.PLUGIN, "", "")))
                .toList());
        return marks;
    }

    private static boolean isAnswered(int line, String answer, ImportAnswers answers) {
        return answers.typed(SOLVED + line, typed -> Optional.of(typed).filter(answer::equals))
                .isPresent();
    }

    private static String nameOf(String source) {
        String name = source.replaceFirst(".*[/\\\\]", "")
                .replaceFirst("\\.\\w+$", "")
                .replaceAll("[-_\\s]+", " ")
                .strip();
        return name.isEmpty() ? "My list" : HumanFormat.capitalize(name);
    }

    private String freeName(String wanted) {
        String name = HumanFormat.truncate(DisplaySanitizer.of(wanted), PersonalList.NAME_MAX - 6);
        Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        taken.add(ProblemList.STARRED);
        Stream.concat(ProblemList.wellKnown(content).stream(), ProblemList.personal(journal).stream())
                .forEach(other -> taken.add(other.name()));
        return IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> number == 1 ? name : name + " (" + number + ")")
                .filter(each -> !taken.contains(each))
                .findFirst()
                .orElseThrow();
    }

    private String label(ListedProblem problem) {
        return switch (problem) {
            case ListedProblem.Ours ours ->
                index.label(content.catalog().problem(ours.id()).orElseThrow());
            case MissingProblem missing -> missing.name();
        };
    }

    /// Why the list itself isn't added; empty if it is.
    private Optional<String> whyNoList() {
        if (placement.found().isEmpty()) {
            return Optional.of("Say which column has the problems, or name them row by row.");
        }
        if (list.text().isEmpty()) {
            return Optional.of("Onsite can't keep the list itself. " + PersonalList.TOO_LONG);
        }
        List<PersonalList> saved = journal.entries(PersonalList.KIND).current().stream()
                .map(JournalEntry::body)
                .toList();
        Optional<PersonalList> same = saved.stream()
                .filter(other -> Set.copyOf(other.problems()).equals(Set.copyOf(list.problems()))
                        && Set.copyOf(other.missing()).equals(Set.copyOf(list.missing())))
                .findFirst();
        if (same.isPresent()) {
            return Optional.of("You already have this list, as "
                    + DisplaySanitizer.quoted(same.get().name()) + ".");
        }
        return saved.size() < PersonalList.LISTS_MAX
                ? Optional.empty()
                : Optional.of(
                        "Onsite can't keep the list itself, because you have " + PersonalList.LISTS_MAX + " already.");
    }

    private Optional<String> amount() {
        List<String> parts = new ArrayList<>();
        if (whyNoList().isEmpty()) {
            parts.add("a list");
        }
        if (solved.size() > 0) {
            parts.add(HumanFormat.count(solved.size(), "solved problem"));
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(" and ", parts));
    }

    @Override
    public ImportPreview preview() {
        List<String> summary = new ArrayList<>();
        summary.add("Found a list of %s, with %s marked as solved%s."
                .formatted(
                        HumanFormat.count(placement.found().size(), "problem"),
                        history.solves().isEmpty()
                                ? "none"
                                : String.valueOf(history.solves().size()),
                        openQuestions == 0 ? "" : " so far"));
        summary.add(whyNoList().orElse("Onsite will save it as " + DisplaySanitizer.quoted(list.name()) + "."));
        ImportPreview marks = solved.preview();
        summary.addAll(marks.summary().subList(1, marks.summary().size()));
        Stream<String> unplaced = placement.unplaced().stream()
                .map(line -> "%s, %s: %s"
                        .formatted(Mention.place(line.number()), DisplaySanitizer.quoted(line.text()), cause(line)));
        List<String> losses = Stream.concat(unplaced, doubts().map(skip -> skip.what() + ": " + skip.cause()))
                .limit(Findings.EXAMPLES_MAX)
                .toList();
        return new ImportPreview(amount(), summary, marks.items(), losses, sideBySide());
    }

    /// The rows on the list that may be solved, but aren't checked off.
    private Stream<Findings.Skip> doubts() {
        Set<String> listed = placement.found().stream()
                .map(found -> Mention.place(found.number()))
                .collect(Collectors.toSet());
        return history.findings().skips().stream()
                .filter(skip -> !skip.cause().equals(Findings.UNSOLVED) && listed.contains(skip.place()));
    }

    private String cause(Unplaced line) {
        List<String> nearest = line.nearest().stream().map(index::label).toList();
        return nearest.isEmpty() ? "Onsite can't identify it" : "it may be " + HumanFormat.list(nearest, "or");
    }

    private SideBySide sideBySide() {
        Map<Integer, List<Found>> found = placement.found().stream().collect(Collectors.groupingBy(Found::number));
        Map<String, String> notes = new HashMap<>();
        findings.mentions.stream()
                .filter(mention -> !found.containsKey(mention.line()) && !dropped.contains(mention.line()))
                .forEach(mention -> notes.put(mention.place(), "Another row has the same problem"));
        doubts().forEach(skip -> notes.put(skip.place(), "Not checked off: " + skip.cause()));
        placement
                .unplaced()
                .forEach(line -> notes.put(Mention.place(line.number()), "Not on the list: " + cause(line)));
        Map<Integer, Solve> solves = new HashMap<>();
        history.matches()
                .forEach(match -> match.solve()
                        .ifPresent(solve -> solves.put(match.mention().line(), solve)));

        List<Row> rows = new ArrayList<>();
        findings.originals().forEach((number, cells) -> {
            String key = Mention.place(number);
            Optional<Solve> solve = Optional.ofNullable(solves.get(number));
            String label = found.getOrDefault(number, List.of()).stream()
                    .map(each -> label(each.problem()))
                    .reduce((first, next) -> first + ", " + next)
                    .or(() -> solve.map(it -> it.problem().name()))
                    .orElse("");
            String note = solve.map(
                            it -> it.day().map(day -> "Solved on " + day).orElse("Solved"))
                    .orElse(notes.getOrDefault(key, label.isEmpty() ? "Not on the list" : "To do"));
            var toggle = new Toggle(SOLVED + number, "Solved: " + label, solve.isPresent(), YES, NO);
            rows.add(new Row(cells, key, label, note, label.isEmpty() ? Optional.empty() : Optional.of(toggle)));
        });
        return SideBySide.of(findings.columns(), rows, index.labels());
    }

    /// Call it inside [onsite.app.platform.store.export.ImportLog#from].
    @Override
    public List<String> add(Instant now) {
        Optional<String> amount = amount();
        if (amount.isEmpty()) {
            return List.of("Nothing is new.");
        }
        ImportReceipt receipt = journal.imports().begin(amount.get(), now);
        if (whyNoList().isEmpty()) {
            journal.entries(PersonalList.KIND).put("imported-" + receipt.id(), list, receipt.at());
        }
        solved.addTo(receipt, now);
        return List.of("Imported " + amount.get() + "." + (solved.size() == 0 ? "" : " " + HistoryImport.EFFECT));
    }
}
