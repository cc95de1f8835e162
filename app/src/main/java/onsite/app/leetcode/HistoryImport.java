package onsite.app.leetcode;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.app.leetcode.ProblemMatcher.Task;
import onsite.app.leetcode.SolveParser.Solve;
import onsite.app.practice.PracticeSnapshot;
import onsite.app.store.CustomExercise;
import onsite.app.store.DailyTodoList;
import onsite.app.store.Journal;
import onsite.app.store.JournalEntryKind;
import onsite.app.store.PracticeEntry;
import onsite.app.terminal.BadInputException;
import onsite.app.text.TextLayout;
import onsite.coach.evidence.ExpectedTime;
import onsite.coach.memory.StudyDay;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;

/// The solves that a journal doesn't have yet, one for each problem. Nothing changes before [#add].
public final class HistoryImport {
    public static final String REFUSED = "These solutions didn't pass here, where tests and limits differ from"
            + " LeetCode's. Your plan brings back one a day, unless it counts as solved:";

    private static final int NAMES_MAX = 10;

    private final Journal journal;
    private final SolveParser parsed;
    private final LocalDate assumed;
    private final Map<ExerciseId, Solve> best = new TreeMap<>();
    private final List<Solve> unknown;
    private final List<Solve> fresh;
    final List<Solve> toJudge;

    /// Judges a solution, and stores it with its verdict under an imported id.
    interface Submitter {
        Judgement submit(Submission code, Instant at) throws InterruptedException;
    }

    /// @param date as typed, for solves that have none; empty for six months ago
    HistoryImport(SolveParser parsed, String date, Journal journal, PracticeSnapshot known) {
        if (parsed.solves.isEmpty()) {
            throw new BadInputException("Onsite found no solved LeetCode problems there. It looks for files such as"
                    + " 1.two-sum.py or 0001-two-sum/solution.py, and lines such as 1. Two Sum.");
        }
        var given = parsed.date(date.isBlank() ? parsed.today.minusMonths(6).toString() : date);
        this.assumed = given.found().orElseThrow(() -> new BadInputException(given.problem()));
        this.journal = journal;
        this.parsed = parsed;
        parsed.solves.sort(Comparator.comparing(it -> it.day().orElse(LocalDate.MIN)));
        parsed.solves.sort(Comparator.comparing(it -> it.code().isPresent()));
        parsed.solves.forEach(solve -> best.put(solve.task().id(), solve)); // the newest with code wins
        Predicate<ExerciseId> isNew = id -> !known.isDone(id) && !known.failed().containsKey(id);
        unknown = best.keySet().stream().filter(isNew).map(best::get).toList();
        toJudge = best.values().stream().filter(this::isUnjudged).toList();
        fresh = Stream.concat(unknown.stream(), toJudge.stream()).distinct().toList();
    }

    private boolean isUnjudged(Solve solve) {
        return solve.code().isPresent()
                && journal.history().newest(Optional.of(solve.task().id()), Optional.empty(), 1000).stream()
                        .filter(old -> old.judgement().map(Judgement::verdict).orElse(null) != Verdict.JUDGE_ERROR)
                        .noneMatch(old -> solve.code().equals(Optional.of(old.submission())));
    }

    public int size() {
        return fresh.size();
    }

    public List<String> preview() {
        long others =
                fresh.stream().filter(it -> it.task().id().is(ExerciseId.OWN)).count();
        var days = fresh.stream().flatMap(it -> it.day().stream()).sorted().toList();
        List<String> all = new ArrayList<>();
        say(all, best.size(), "Found %s.");
        say(all, best.size() - size(), fresh.isEmpty() ? "Nothing is new." : "Onsite already knows about %s.");
        say(all, toJudge.size(), "Onsite will judge your newest solution for %s.");
        say(all, size() - toJudge.size() - others, "It takes your word for %s, because it has no code to run.");
        say(all, others, "It will add %s that it doesn't have to your exercises from other sites.");
        List<String> names = fresh.stream()
                .map(Solve::task)
                .filter(it -> !it.id().is(ExerciseId.OWN))
                .map(Task::name)
                .toList();
        String more = names.size() > NAMES_MAX ? ", and " + (names.size() - NAMES_MAX) + " more" : "";
        say(
                all,
                names.size(),
                "It recognized %s: "
                        + String.join(", ", names.stream().limit(NAMES_MAX).toList()) + more + ".");
        String range = days.isEmpty()
                ? ""
                : days.getFirst() + (days.getFirst().equals(days.getLast()) ? "" : " to " + days.getLast());
        say(all, days.size(), "It found dates for %s, from " + range + ".");
        say(all, size() - days.size(), "It found no date for %s, so it assumes " + assumed + ", unless you give one.");
        return all;
    }

    private static void say(List<String> all, long problems, String sentence) {
        if (problems > 0) {
            all.add(sentence.replace("%s", HumanFormat.count(problems, "problem")));
        }
    }

    /// The first files or lines that Onsite didn't understand.
    public List<String> skipped() {
        var more = Stream.of("and " + (parsed.skipped.size() - 10) + " more").filter(_ -> parsed.skipped.size() > 10);
        return Stream.concat(parsed.skipped.stream().limit(10), more).toList();
    }

    /// Takes the user's word for every new problem, so that the plan is right even if judging is interrupted.
    void add() {
        Instant now = parsed.now.toInstant();
        Map<String, CustomExercise> others = new TreeMap<>();
        for (Solve solve : unknown) {
            Task task = solve.task();
            String id = task.id().slug().text();
            int minutes = (int) ExpectedTime.of(solve.difficulty()).toMinutes();
            if (task.id().is(ExerciseId.OWN)) {
                others.put(id, new CustomExercise(id, task.name(), task.link(), "", solve.difficulty(), minutes, now));
            }
        }
        journal.entries(JournalEntryKind.OWN_EXERCISE).addMissing(others, now);
        journal.done().add(unknown.stream().map(this::word).toList());
        DailyTodoList.expire(journal, StudyDay.of(now, parsed.now.getZone()), now);
    }

    private PracticeEntry word(Solve solve) {
        var noon = solve.day().orElse(assumed).atTime(12, 0).atZone(parsed.now.getZone());
        return PracticeEntry.listed(solve.task().id(), (noon.isAfter(parsed.now) ? parsed.now : noon).toInstant());
    }

    /// Replaces the user's word with a verdict. Returns the problem and the reason, unless it's accepted.
    Optional<String> judge(Solve solve, Submitter submitter) throws InterruptedException {
        PracticeEntry word = word(solve);
        var result = submitter.submit(solve.code().orElseThrow(), word.at());
        if (result.verdict() != Verdict.JUDGE_ERROR) {
            journal.done().takeBack(word, parsed.now.toInstant());
        }
        var error = result.diagnostics().stream().filter(it -> it.error()).findFirst();
        String failure = result.failure().map(Judgement.Failure::message).orElse("");
        String why = HumanFormat.oneLine(error.isPresent() ? error.get().message() : failure);
        String outcome = result.verdict() == Verdict.COMPILE_ERROR
                ? "solved, not judged"
                : result.verdict().label();
        String line = solve.task().name() + ": " + outcome + (why.isEmpty() ? "" : " (" + why + ")");
        return Optional.of(TextLayout.cut(line, 240)).filter(_ -> result.verdict() != Verdict.ACCEPTED);
    }
}
