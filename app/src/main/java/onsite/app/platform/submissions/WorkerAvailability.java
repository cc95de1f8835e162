package onsite.app.platform.submissions;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.store.ServerHeartbeatRegistry.Machine;
import onsite.exercise.Language;
import onsite.exercise.text.HumanFormat;

/// The running workers that can take a group server's jobs, as of its last poll.
public record WorkerAvailability(List<Machine> workers) {
    public WorkerAvailability {
        workers = List.copyOf(workers);
    }

    public boolean canJudge(Language language) {
        return workers.stream().anyMatch(worker -> worker.languages().contains(language));
    }

    /// Empty if every language has a worker.
    public Optional<String> warning() {
        if (workers.isEmpty()) {
            return Optional.of("No worker is running, so submissions have to wait.");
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
