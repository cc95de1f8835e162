package onsite.labs.rules.delayedjobs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.exercise.text.HumanFormat;
import onsite.labs.rules.toolkit.PossibleStatesChecker.Next;
import onsite.labs.rules.toolkit.ServerCrashes;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.JsonValues;

/// The model of a correct job scheduler, which defines the allowed replies. Its state is the jobs by name.
///
/// Only n1 knows exactly when it handled a request, and how much jitter it added. So each time is a range, and a job
/// whose attempt may have expired keeps its state until a response settles that.
///
/// @param retries false if every job that a worker takes succeeds
record JobQueueModel(ServerCrashes downtime, boolean retries) {
    static final int ATTEMPTS = 4;

    /// The visibility timeout of one attempt, in milliseconds.
    static final int HOLD = 2_000;

    /// How many milliseconds n1 may be late.
    static final int SLACK = 250;

    enum Phase {
        WAITING,
        HELD,
        FINISHED,
        CANCELED,
        DEAD
    }

    /// @param attempts the number started so far
    /// @param worker the last one that held it
    /// @param earliest with `latest`: the range in which it's due, or in which its attempt expires
    record Job(Phase phase, int attempts, String worker, int earliest, int latest) {
        /// Much faster than the default. The check hashes every job for every request.
        @Override
        public int hashCode() {
            return 31 * latest + phase.name().hashCode();
        }

        Job in(Phase other) {
            return new Job(other, attempts, worker, 0, 0);
        }

        Job failed(int from, int to) {
            int wait = backoff(attempts);
            return attempts == ATTEMPTS
                    ? in(Phase.DEAD)
                    : new Job(Phase.WAITING, attempts, worker, from + wait, to + wait * 3 / 2);
        }
    }

    /// The shortest wait after this attempt, in milliseconds.
    static int backoff(int attempt) {
        return 1_000 << (attempt - 1);
    }

    Next<Map<String, Job>> next(Map<String, Job> jobs, CompletedRequest answer) {
        return switch (answer.method()) {
            case DelayedJobsRules.SCHEDULE -> schedule(jobs, answer);
            case DelayedJobsRules.TAKE -> take(jobs, answer);
            case DelayedJobsRules.CANCEL -> cancel(jobs, answer);
            case DelayedJobsRules.FINISH, DelayedJobsRules.FAIL -> report(jobs, answer);
            default -> answer.isOk() ? deadLetters(jobs, answer) : Next.of(jobs);
        };
    }

    private static Map<String, Job> with(Map<String, Job> jobs, String name, Job job) {
        var changed = new TreeMap<>(jobs);
        changed.put(name, job);
        return changed;
    }

    /// Returns the deadline for n1 to act on an event at this time, allowing for crashes.
    private int noticed(int time) {
        int by = time + SLACK;
        for (Fault crash : downtime.crashes()) {
            if (crash.at() <= by) {
                by = Math.max(by, crash.until() + SLACK);
            }
        }
        return by;
    }

    /// Whether n1 must have acted on it before this request.
    private boolean isOverdue(int time, CompletedRequest answer) {
        return noticed(time) < answer.start()
                && downtime.crashes().stream().noneMatch(it -> it.overlaps(answer.start() - SLACK, answer.end()));
    }

    /// Returns the job if a worker may still hold it.
    private Optional<Job> held(Job job, CompletedRequest answer) {
        return Optional.of(job).filter(it -> it.phase == Phase.HELD && !isOverdue(it.latest, answer));
    }

    /// Returns the job's state after its attempt has expired; empty if a worker must still hold it.
    private Optional<Job> released(Job job, CompletedRequest answer) {
        if (job.phase != Phase.HELD) {
            return Optional.of(job);
        }
        return answer.end() < job.earliest
                ? Optional.empty()
                : Optional.of(job.failed(job.earliest, noticed(job.latest)));
    }

    private Optional<Job> released(Job job, CompletedRequest answer, Phase phase) {
        return released(job, answer).filter(it -> it.phase == phase);
    }

    private static Next<Map<String, Job>> schedule(Map<String, Job> jobs, CompletedRequest answer) {
        String name = answer.argument(0);
        int delay = answer.request().number(1);
        var job = new Job(Phase.WAITING, 0, "", answer.start() + delay, answer.end() + delay);
        return Next.of(jobs.containsKey(name) ? jobs : with(jobs, name, job));
    }

    private Next<Map<String, Job>> take(Map<String, Job> jobs, CompletedRequest answer) {
        if (!answer.isOk()) {
            return Next.anyOf(jobs.keySet().stream()
                    .flatMap(name -> handOut(jobs, name, answer).states().stream())
                    .toList());
        }
        String name = String.valueOf(answer.result());
        if (!name.isEmpty()) {
            return handOut(jobs, name, answer);
        }
        return longestDue(jobs, answer)
                .map(it -> Next.<Map<String, Job>>wrong(
                        "%s gets no job, although %s has been due for at least %,d ms.",
                        answer.argument(0), subject(it.getKey(), it.getValue()), answer.start() - it.getValue().latest))
                .orElse(Next.of(jobs));
    }

    /// Returns the job that has been due longest, among those that n1 must know are due.
    private Optional<Map.Entry<String, Job>> longestDue(Map<String, Job> jobs, CompletedRequest answer) {
        var due = new ArrayList<Map.Entry<String, Job>>();
        jobs.forEach((name, job) -> released(job, answer, Phase.WAITING)
                .filter(it -> isOverdue(it.latest, answer))
                .ifPresent(it -> due.add(Map.entry(name, it))));
        return due.stream().min((a, b) -> a.getValue().latest - b.getValue().latest);
    }

    private Next<Map<String, Job>> handOut(Map<String, Job> jobs, String name, CompletedRequest answer) {
        String worker = answer.argument(0);
        String gets = worker + " gets " + JsonValues.text(name);
        Job known = jobs.get(name);
        if (known == null) {
            return Next.wrong(gets + ", which no confirmed request has scheduled.");
        }
        Job job = released(known, answer).orElse(known);
        if (job.phase != Phase.WAITING) {
            return Next.wrong(gets + ", although " + condition(job) + ".");
        }
        if (answer.end() < job.earliest) {
            int early = job.earliest - answer.end();
            if (job.attempts == 0) {
                return Next.wrong("%s %,d ms before it's due.", gets, early);
            }
            String wait = HumanFormat.count(backoff(job.attempts) / 1_000, "second");
            return Next.wrong(
                    "%s %,d ms too early: after attempt %d, it has to wait %s.", gets, early, job.attempts, wait);
        }
        var older = longestDue(jobs, answer).filter(it -> it.getValue().latest + SLACK < job.earliest);
        if (older.isPresent()) {
            return Next.wrong(
                    "%s, although %s has been due for longer.",
                    gets, subject(older.get().getKey(), older.get().getValue()));
        }
        var taken = new Job(Phase.HELD, job.attempts + 1, worker, answer.start() + HOLD, answer.end() + HOLD);
        return Next.of(with(jobs, name, retries ? taken : taken.in(Phase.FINISHED)));
    }

    private Next<Map<String, Job>> cancel(Map<String, Job> jobs, CompletedRequest answer) {
        String name = answer.argument(0);
        Job known = jobs.get(name);
        if (known == null) {
            return Next.of(jobs);
        }
        Job job = released(known, answer).orElse(known);
        boolean may = job.phase == Phase.WAITING || job.phase == Phase.CANCELED;
        if (answer.isOk() && !answer.returned(true)) {
            return !may || held(known, answer).isPresent()
                    ? Next.of(jobs)
                    : Next.wrong(
                            "n1 replies false to canceling %s, although %s.", JsonValues.text(name), condition(job));
        }
        return may
                ? Next.of(with(jobs, name, job.in(Phase.CANCELED)))
                : Next.wrong("n1 says that %s is canceled, although %s.", JsonValues.text(name), condition(job));
    }

    private Next<Map<String, Job>> report(Map<String, Job> jobs, CompletedRequest answer) {
        String worker = answer.argument(0);
        String name = answer.argument(1);
        Job job = jobs.get(name);
        if (job == null) {
            return Next.of(jobs);
        }
        boolean own = job.phase == Phase.HELD && job.worker.equals(worker);
        String report = "%s's “%s” for %s".formatted(worker, answer.method(), JsonValues.text(name));
        if (answer.isOk() && !answer.returned(true)) {
            return own
                    ? released(job, answer)
                            .map(it -> Next.of(with(jobs, name, it)))
                            .orElse(Next.wrong("n1 rejects " + report + ", although it arrived in time."))
                    : Next.of(jobs);
        }
        if (!own || held(job, answer).isEmpty()) {
            String why = own
                    ? "its 2 seconds are over"
                    : condition(released(job, answer).orElse(job));
            return Next.wrong("n1 accepts " + report + ", although " + why + ".");
        }
        // If the 2 seconds are over, the wait may already have begun.
        Job failed = job.failed(Math.min(answer.start(), job.earliest), answer.end());
        boolean succeeds = answer.is(DelayedJobsRules.FINISH);
        return Next.of(with(jobs, name, succeeds ? job.in(Phase.FINISHED) : failed));
    }

    private Next<Map<String, Job>> deadLetters(Map<String, Job> jobs, CompletedRequest answer) {
        List<?> listed = answer.result() instanceof List<?> names ? names : List.of();
        Map<String, Job> after = jobs;
        for (Object name : listed) {
            Job job = jobs.get(String.valueOf(name));
            String lists = "n1 lists " + JsonValues.text(name) + " as a dead letter";
            if (job == null) {
                return Next.wrong(lists + ", although no worker has had it.");
            }
            if (Collections.frequency(listed, name) > 1) {
                return Next.wrong(lists + " more than once.");
            }
            Job now = released(job, answer).orElse(job);
            if (now.phase != Phase.DEAD) {
                return Next.wrong(lists + ", although " + condition(now) + ".");
            }
            after = with(after, String.valueOf(name), now);
        }
        for (var each : jobs.entrySet()) {
            if (!listed.contains(each.getKey())
                    && held(each.getValue(), answer).isEmpty()
                    && released(each.getValue(), answer, Phase.DEAD).isPresent()) {
                return Next.wrong(
                        "%s has failed four times, but isn't among the dead letters.", JsonValues.text(each.getKey()));
            }
        }
        return Next.of(after);
    }

    private String condition(Job job) {
        return switch (job.phase) {
            case WAITING ->
                job.attempts == 0 ? "no worker has had it" : "it's waiting for attempt " + (job.attempts + 1);
            case HELD -> job.worker + " still holds it";
            case FINISHED -> job.worker + (retries ? " has finished it" : " has already taken it");
            case CANCELED -> "it was canceled";
            case DEAD -> "it has failed four times";
        };
    }

    private static String subject(String name, Job job) {
        return (job.attempts == 0 ? "" : "attempt " + (job.attempts + 1) + " of ") + JsonValues.text(name);
    }
}
