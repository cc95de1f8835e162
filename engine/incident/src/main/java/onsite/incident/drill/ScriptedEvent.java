package onsite.incident.drill;

import java.util.Map;
import java.util.Optional;

/// A scripted event during the shift, independent of the candidate's actions.
///
/// @param at the second of the shift; 0 for the initial state
/// @param what a description, which candidates see during the shift only if `by` is set
/// @param by a colleague; if set, the event appears in the change log
/// @param dials each keeps its value until another event changes it
/// @param action the colleague's action
/// @param certificateExpires whether payments' copy of the bank's certificate expires
public record ScriptedEvent(
        int at,
        String what,
        Optional<String> by,
        Map<EnvironmentParameter, Integer> dials,
        Optional<OperatorAction> action,
        Optional<Job> job,
        boolean certificateExpires) {
    public ScriptedEvent {
        dials = Map.copyOf(dials);
    }

    /// Runs a statement once a second, on a connection of its own.
    ///
    /// @param name one of [ActionType.Target#JOB]
    /// @param transaction whether it commits only at the end
    public record Job(String name, String sql, int times, boolean transaction) {
        public Job {
            var _ = new OperatorAction(ActionType.STOP_JOB, name);
        }
    }

    /// The initial state stays at second 0.
    ScriptedEvent delayed(int seconds) {
        return new ScriptedEvent(at == 0 ? 0 : at + seconds, what, by, dials, action, job, certificateExpires);
    }

    /// Returns its id in the change log, such as `set timeout of payments to 300`.
    public String id() {
        return action.filter(each -> each.verb() != ActionType.RUN)
                .map(OperatorAction::words)
                .orElse(what);
    }
}
