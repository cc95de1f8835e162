package onsite.app.platform.answers;

import java.util.Optional;
import onsite.app.platform.context.UserContext;

/// Finds one kind of [Subject].
public interface SubjectSource {
    /// The first part of its subjects' keys, such as `round`.
    String kind();

    /// @return empty if the person has no such subject, or if it has nothing to read yet
    Optional<Subject> find(UserContext user, String id);
}
