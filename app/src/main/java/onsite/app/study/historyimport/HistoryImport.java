package onsite.app.study.historyimport;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.practice.SolvedElsewhere;
import onsite.app.platform.registry.CustomExercise;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.export.ImportReceipt;
import onsite.app.study.importpreview.ImportAnswers;
import onsite.app.study.importpreview.ImportPreview;
import onsite.app.study.importpreview.PendingImport;
import onsite.app.study.plan.DailyTodoList;
import onsite.coach.evidence.ExpectedTime;
import onsite.coach.memory.StudyDay;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;

/// The solves that a journal doesn't have yet, one for each problem.
public final class HistoryImport implements PendingImport {
    static final String EFFECT = "It shapes your plan, but only what you do here counts toward your readiness.";

    private static final int OTHERS_SHOWN_MAX = 300;

    private final ProblemIndex index;
    private final HistoryReader.History history;
    private final LocalDate assumed;
    private final ZoneId zone;
    private final Journal journal;
    private final int openQuestions;
    private final List<Solve> unknown = new ArrayList<>();
    private final List<Solve> toJudge = new ArrayList<>();
    private final List<Solve> fresh = new ArrayList<>();
    private final List<Solve> declined = new ArrayList<>();

    /// @param assumed the date of the solves that have none
    HistoryImport(
            ProblemIndex index,
            HistoryReader.History history,
            LocalDate assumed,
            ZoneId zone,
            ImportAnswers answers,
            Journal journal,
            PracticeSnapshot known) {
        this.index = index;
        this.history = history;
        this.assumed = assumed;
        this.zone = zone;
        this.journal = journal;
        this.openQuestions = answers.open().size();
        for (Solve solve : history.solves()) {
            ExerciseId id = solve.problem().id();
            if (answers.skips(solve.problem().name())) {
                declined.add(solve);
                continue;
            }
            boolean isUnknown = !known.isDone(id) && !known.failed().containsKey(id);
            boolean hasNewCode = hasNewCode(solve);
            if (isUnknown) {
                unknown.add(solve);
            }
            if (hasNewCode) {
                toJudge.add(solve);
            }
            if (isUnknown || hasNewCode) {
                fresh.add(solve);
            }
        }
    }

    private boolean hasNewCode(Solve solve) {
        return solve.code().isPresent()
                && journal.history().newest(Optional.of(solve.problem().id()), Optional.empty(), 1000).stream()
                        .filter(old -> old.owed()
                                || old.judgement()
                                        .filter(judged -> judged.verdict() != Verdict.JUDGE_ERROR)
                                        .isPresent())
                        .noneMatch(old -> solve.code().equals(Optional.of(old.submission())));
    }

    public boolean needsJudge() {
        return !toJudge.isEmpty();
    }

    @Override
    public ImportPreview preview() {
        Set<Solve> shown = Stream.concat(fresh.stream(), declined.stream()).collect(Collectors.toSet());
        Stream<Solve> ours = history.solves().stream()
                .filter(shown::contains)
                .filter(solve -> solve.problem().isOurs());
        Stream<Solve> others = history.solves().stream()
                .filter(shown::contains)
                .filter(solve -> !solve.problem().isOurs());
        List<ImportPreview.Item> items = Stream.concat(ours, others.limit(OTHERS_SHOWN_MAX))
                .map(this::item)
                .toList();
        List<String> summary = summary();
        say(summary, shown.size() > items.size() ? items.size() : 0, "Here are the first %s.");
        return new ImportPreview(
                fresh.isEmpty() ? Optional.empty() : Optional.of(amount()),
                summary,
                items,
                history.losses(),
                new HistoryRows(index, history, Set.copyOf(fresh), Set.copyOf(declined), openQuestions > 0)
                        .sideBySide());
    }

    /// How many problems it would add.
    int size() {
        return fresh.size();
    }

    private String amount() {
        return HumanFormat.count(fresh.size(), "problem");
    }

    private ImportPreview.Item item(Solve solve) {
        String knownAs = solve.problem().knownAs();
        String detail = (knownAs.equals(solve.problem().name()) ? "" : knownAs + " on LeetCode, ")
                + solve.mention().place()
                + solve.day().map(day -> ", " + day).orElse("")
                + (solve.problem().isOurs() ? "" : ", another site");
        return new ImportPreview.Item(solve.problem().name(), solve.problem().name(), detail, declined.contains(solve));
    }

    private List<String> summary() {
        List<String> all = new ArrayList<>();
        all.add("Found " + HumanFormat.count(history.solves().size(), "problem")
                + (openQuestions == 0
                        ? "."
                        : " so far, with " + HumanFormat.count(openQuestions, "question") + " for you."));
        say(
                all,
                history.solves().size() - fresh.size() - declined.size(),
                fresh.isEmpty() ? "Nothing is new." : "Onsite already knows about %s.");
        say(all, toJudge.size(), "Onsite will judge your newest solution for %s.");
        fresh.stream()
                .map(Solve::whyUnjudged)
                .filter(why -> !why.isEmpty())
                .collect(Collectors.groupingBy(why -> why, TreeMap::new, Collectors.counting()))
                .forEach((why, count) -> say(all, count, "Onsite takes your word for %s, because " + why + "."));
        say(
                all,
                fresh.stream().filter(solve -> !solve.problem().isOurs()).count(),
                "It will list %s under Exercises from other sites.");
        say(
                all,
                fresh.stream().filter(solve -> solve.day().isEmpty()).count(),
                "It found no date for %s, so it assumes " + assumed + ", unless you give one.");
        return all;
    }

    private static void say(List<String> all, long problems, String sentence) {
        if (problems > 0) {
            all.add(sentence.replace("%s", HumanFormat.count(problems, "problem")));
        }
    }

    /// Takes the user's word for every new problem, so that the plan is right while the solutions wait for their
    /// verdicts.
    @Override
    public List<String> add(Instant now) {
        if (fresh.isEmpty()) {
            return List.of("Nothing is new.");
        }
        addTo(journal.imports().begin(amount(), now), now);
        return List.of("Imported. " + EFFECT);
    }

    void addTo(ImportReceipt receipt, Instant now) {
        Map<String, CustomExercise> others = new TreeMap<>();
        unknown.stream()
                .filter(solve -> !solve.problem().isOurs())
                .map(solve -> exercise(solve, now))
                .forEach(exercise -> others.put(exercise.id(), exercise));
        Set<String> added = journal.entries(CustomExercise.KIND).addMissing(others, receipt.at()).stream()
                .map(CustomExercise::id)
                .collect(Collectors.toSet());
        new PracticeEntryLog(journal)
                .addImported(
                        unknown.stream()
                                .map(solve ->
                                        PracticeEntry.listed(solve.problem().id(), time(solve, now)))
                                .toList(),
                        receipt.at());
        unknown.stream() // the batches skip what was unticked on a list
                .filter(solve -> !solve.problem().isOurs()
                        && !added.contains(solve.problem().id().slug().text()))
                .filter(solve -> new PracticeEntryLog(journal)
                        .listedAt(solve.problem().id())
                        .isEmpty())
                .forEach(solve -> SolvedElsewhere.store(exercise(solve, now), time(solve, now), journal, receipt.at()));
        Map<Submission, Instant> solutions = new LinkedHashMap<>();
        toJudge.forEach(solve -> solutions.put(solve.code().orElseThrow(), time(solve, now)));
        journal.imports().addSolutions(receipt, solutions);
        DailyTodoList.expire(journal, StudyDay.of(now, zone), now);
    }

    static CustomExercise exercise(Solve solve, Instant now) {
        SolvedProblem problem = solve.problem();
        Difficulty difficulty = ListWords.difficultyIn(solve.mention().about());
        int minutes = (int) ExpectedTime.of(difficulty).toMinutes();
        return new CustomExercise(
                problem.id().slug().text(), problem.name(), problem.link(), "", difficulty, minutes, now);
    }

    private Instant time(Solve solve, Instant now) {
        Instant noon = solve.day().orElse(assumed).atTime(12, 0).atZone(zone).toInstant();
        return noon.isAfter(now) ? now : noon;
    }
}
