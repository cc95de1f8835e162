package onsite.app.systemdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.context.AppContext;
import onsite.app.context.UserContext;
import onsite.app.models.InterviewerPrompt;
import onsite.app.models.LlmInterviewerRemarks;
import onsite.app.session.Session;
import onsite.design.DesignEvent;
import onsite.design.DesignSession;

/// Decides when the candidate's language model speaks in a design interview, and builds its prompt.
///
/// It only asks questions, and only knows the facts that the candidate has discovered, because asking for the others
/// earns points.
record DesignLlmInterviewer(AppContext app, UserContext user, Session<DesignEvent, DesignSession> session) {
    /// The model's remarks. A remark's turn is the number of lines before it.
    List<LlmInterviewerRemarks.Remark> said() {
        return remarks().said();
    }

    /// The model replies to whatever the candidate just said, unless a fact answers it.
    Optional<LlmInterviewerRemarks.PendingRemark> awaited() {
        boolean due = session.events().getLast().event() instanceof DesignEvent.Say message
                && message.facts().isEmpty()
                && session.state().lines().getLast().choices().isEmpty();
        return due
                ? remarks().awaited(session.state().lines().size(), session.address() + "/remark", "")
                : Optional.empty();
    }

    /// Generates the pending remark, if there is one. Blocks until the model replies.
    void reply() {
        if (awaited().isPresent()) {
            remarks().make(session.state().lines().size(), brief());
        }
    }

    private LlmInterviewerRemarks remarks() {
        return app.remarks(user, "design/" + session.id().text());
    }

    private InterviewerPrompt brief() {
        DesignSession now = session.state();
        List<DesignSession.Line> lines = now.lines();
        List<LlmInterviewerRemarks.Remark> said = said();
        List<String> transcript = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            int turn = i + 1;
            transcript.add(InterviewerPrompt.line(
                    lines.get(i).candidate(), lines.get(i).text()));
            said.stream()
                    .filter(remark -> remark.turn() == turn)
                    .forEach(remark -> transcript.add(InterviewerPrompt.line(false, remark.text())));
        }
        String facts = now.confirmed().stream()
                .map(fact -> "\n" + now.scale().fill(fact.confirmed()))
                .collect(Collectors.joining(
                        "", "The system to design: " + now.interview().problem(), ""));
        String drawing = now.drawing().isBlank() ? "" : "\n\nThe candidate's design:\n" + now.drawing();
        return new InterviewerPrompt(InterviewerPrompt.Task.PROBE, facts + drawing, transcript);
    }
}
