package onsite.app.group.teaching;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import onsite.app.group.teaching.AssignmentProgressQueries.Run;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SubmissionId;
import onsite.exercise.ExerciseId;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares stuck members' code with an exercise's known mistakes, one submission at a time, in the background. It
/// starts when a teacher looks, so a class without a teacher costs nothing. Thread-safe.
public final class MistakeFinder {
    private static final Logger log = LoggerFactory.getLogger(MistakeFinder.class);

    private final AppContext app;
    private final MistakeStore mistakes;
    private final Set<SubmissionId> waiting = ConcurrentHashMap.newKeySet();
    /// Those that this server couldn't run. Trying again for every page would keep it saying that it's comparing.
    private final Set<SubmissionId> failed = ConcurrentHashMap.newKeySet();
    /// Its thread ends when it's idle, so nobody has to close it.
    private final Executor thread = new ThreadPoolExecutor(
            0,
            1,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("mistakes").factory());

    public MistakeFinder(AppContext app) {
        this.app = app;
        this.mistakes = new MistakeStore(app.store());
    }

    /// @param mistakes by submission; empty texts for those that are like none
    /// @param waiting how many runs have yet to be compared
    record Found(Map<SubmissionId, String> mistakes, int waiting) {}

    /// Returns at once with what's known, and starts on the rest.
    ///
    /// @param runs whose code teachers may read
    Found find(List<Run> runs) {
        List<Run> wrong = runs.stream().filter(MistakeFinder::canBeNamed).toList();
        Map<SubmissionId, String> known =
                mistakes.of(wrong.stream().map(Run::id).toList());
        List<Run> open = wrong.stream()
                .filter(run -> !known.containsKey(run.id()) && !failed.contains(run.id()))
                .toList();
        for (Run run : open) {
            if (waiting.add(run.id())) {
                thread.execute(() -> compare(run));
            }
        }
        return new Found(known, open.size());
    }

    private static boolean canBeNamed(Run run) {
        Verdict verdict = run.verdict().orElseThrow();
        return run.work().exercise().is(ExerciseId.PROBLEM)
                && (verdict == Verdict.WRONG_ANSWER || verdict == Verdict.RUN_TIME_ERROR);
    }

    private void compare(Run run) {
        PersonId person = run.work().person();
        try {
            Submission code = app.store()
                    .journal(person)
                    .history()
                    .find(run.id())
                    .orElseThrow()
                    .submission();
            // As nobody in the group, so that it uses up no member's turns.
            List<String> names = app.sideTasks()
                    .run(
                            PersonId.LOCAL,
                            () -> app.submissions()
                                    .grader(person, code.exercise())
                                    .mistakes(code));
            mistakes.put(person, run.id(), String.join("; or like one that ", names));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | RuntimeException e) {
            failed.add(run.id());
            log.debug("a submission wasn't compared with known mistakes", e); // its failing input still groups it
        } finally {
            waiting.remove(run.id());
        }
    }
}
