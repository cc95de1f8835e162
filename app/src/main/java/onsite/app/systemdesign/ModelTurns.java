package onsite.app.systemdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.desk.House;
import onsite.app.models.Brief;
import onsite.app.models.Remarks;
import onsite.app.systemdesign.InterviewRoutes.Held;
import onsite.design.Act;
import onsite.design.Interviewing;

/// Decides when the candidate's language model speaks in a design interview, and builds its prompt.
///
/// It only asks questions, and only knows the facts that the candidate has discovered, because asking for the others
/// earns points.
record ModelTurns(House house, Held held) {
    /// The model's remarks. A remark's turn is the number of lines before it.
    List<Remarks.Remark> said() {
        return remarks().said();
    }

    /// The model replies to whatever the candidate just said, unless a fact answers it.
    Optional<Remarks.Awaited> awaited() {
        Map<String, String> last = held.talk().said().getLast().fields();
        boolean due = Act.Kind.SAY.id().equals(last.get(Act.KIND))
                && last.getOrDefault("facts", "").isEmpty()
                && held.now().lines().getLast().choices().isEmpty();
        return due ? remarks().awaited(held.now().lines().size(), held.address() + "/remark", "") : Optional.empty();
    }

    /// Generates the pending remark, if there is one. Blocks until the model replies.
    void reply() {
        if (awaited().isPresent()) {
            remarks().make(held.now().lines().size(), brief());
        }
    }

    private Remarks remarks() {
        return house.remarks(held.visit(), "design/" + held.talk().id().text());
    }

    private Brief brief() {
        Interviewing now = held.now();
        List<Interviewing.Line> lines = now.lines();
        List<Remarks.Remark> said = said();
        List<String> transcript = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            int turn = i + 1;
            transcript.add(Brief.line(lines.get(i).candidate(), lines.get(i).text()));
            said.stream()
                    .filter(remark -> remark.turn() == turn)
                    .forEach(remark -> transcript.add(Brief.line(false, remark.text())));
        }
        String facts = now.confirmed().stream()
                .map(fact -> "\n" + now.scale().fill(fact.confirmed()))
                .collect(Collectors.joining(
                        "", "The system to design: " + now.interview().problem(), ""));
        String drawing = now.drawing().isBlank() ? "" : "\n\nThe candidate's design:\n" + now.drawing();
        return new Brief(Brief.Task.PROBE, facts + drawing, transcript);
    }
}
