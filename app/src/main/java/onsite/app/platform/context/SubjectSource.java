package onsite.app.platform.context;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.answers.Subject;
import onsite.debrief.DebriefRequest;
import onsite.debrief.Tool;

/// Finds one kind of [Subject].
public interface SubjectSource {
    /// The first part of its subjects' keys, such as `round`.
    String kind();

    /// @return empty if the person has no such subject, or if it has nothing to read yet
    Optional<Subject> find(UserContext user, String id);

    /// The debriefs that a subject's own should remember, newest first.
    default List<DebriefRequest.Earlier> earlier(UserContext user, String id) {
        return List.of();
    }

    /// What the coach can run for a subject.
    default List<Tool> tools(UserContext user, String id) {
        return List.of();
    }
}
