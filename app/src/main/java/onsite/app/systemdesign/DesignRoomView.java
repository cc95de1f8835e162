package onsite.app.systemdesign;

import java.util.List;
import java.util.Optional;
import onsite.app.models.LlmInterviewerRemarks;
import onsite.design.CalculationStep;
import onsite.design.DeepDiveQuestion;
import onsite.design.DesignPhase;
import onsite.design.DesignSession;

/// The view model of a design interview in progress.
///
/// @param address the interview's URL, which its forms post to
/// @param confirmed the facts that the candidate has discovered
/// @param dive the current deep dive; empty if there is none
/// @param more whether the round has another question after this interview
/// @param remarks of the candidate's language model, each placed after `turn` lines
public record DesignRoomView(
        String address,
        DesignSession now,
        List<Stage> stages,
        long usedSeconds,
        List<String> confirmed,
        List<Sum> sums,
        DiagramEditorView board,
        Optional<Dive> dive,
        boolean more,
        List<LlmInterviewerRemarks.Remark> remarks,
        Optional<LlmInterviewerRemarks.PendingRemark> awaited) {

    /// A step of the interview, and how long it should take.
    public record Stage(DesignPhase step, int minutes, boolean current, boolean done) {}

    /// An estimate.
    ///
    /// @param text what the candidate typed
    /// @param result of the last line; empty if there is none
    public record Sum(
            String id, String label, boolean counts, String text, List<CalculationStep> steps, String result) {}

    /// @param answered whether the candidate has answered a question that has no run
    /// @param result of the latest run; empty before the first
    public record Dive(DeepDiveQuestion dive, String ask, boolean answered, Optional<SimulationResultView> result) {}

    public DesignRoomView {
        stages = List.copyOf(stages);
        confirmed = List.copyOf(confirmed);
        sums = List.copyOf(sums);
        remarks = List.copyOf(remarks);
    }

    /// The collapsed chat history beside the diagram: everything before the latest exchange.
    public List<DesignSession.Line> earlier() {
        List<DesignSession.Line> lines = now.lines();
        return now.step() == DesignPhase.DESIGN
                ? lines.stream()
                        .takeWhile(it -> it.at().isBefore(lines.getLast().at()))
                        .toList()
                : List.of();
    }
}
