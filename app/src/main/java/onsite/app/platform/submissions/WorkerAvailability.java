package onsite.app.platform.submissions;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.submissions.ServerHeartbeatRegistry.Machine;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.text.HumanFormat;

/// The running workers that can take a group server's jobs, as of its last poll.
///
/// @param faults why other workers take no jobs, or these none in some language
public record WorkerAvailability(List<Machine> workers, List<String> faults, boolean isDatabaseUp) {
    public WorkerAvailability {
        faults = List.copyOf(faults);
        workers = List.copyOf(workers);
    }

    public boolean canJudge(Language language) {
        return workers.stream().anyMatch(worker -> worker.languages().contains(language));
    }

    public boolean canJudge(Submission submission) {
        return workers.stream()
                .filter(worker -> worker.takesPasted() || !submission.exercise().isPasted())
                .anyMatch(worker -> worker.languages().contains(submission.language()));
    }

    /// Empty if the database answers, and Java, Python and Go each have a worker.
    public Optional<String> warning() {
        if (!isDatabaseUp) {
            return Optional.of("The database isn't answering.");
        }
        if (workers.isEmpty()) {
            return Optional.of(
                    faults.isEmpty()
                            ? "No worker is running, so submissions have to wait."
                            : "Every worker is broken, so submissions have to wait.");
        }
        List<String> missing = Language.CORE.stream()
                .filter(language -> !canJudge(language))
                .map(Language::label)
                .toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Submissions in " + HumanFormat.list(missing) + " have to wait: no worker can judge them.");
    }
}
