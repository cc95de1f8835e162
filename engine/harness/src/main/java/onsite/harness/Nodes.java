package onsite.harness;

import onsite.exercise.Type;

/// How the linked types look in memory: as a submission's own nodes ([SubmissionNodes]) or as an
/// author's values ([AuthorValues]).
interface Nodes {
    Class<?> classOf(Type.Linked type);

    /// @throws WrongShape if the value is no list, tree or graph of the kind
    void write(Type.Linked type, Object value, StringBuilder out);
}
