package onsite.harness;

import onsite.exercise.Type;

/// The in-memory representation of the linked types: a submission's own nodes ([SubmissionNodes]) or an author's values
/// ([AuthorValues]).
interface Nodes {
    Class<?> classOf(Type.Linked type);

    /// @throws WrongShape if the value isn't a valid list, tree or graph of this type
    void write(Type.Linked type, Object value, StringBuilder out);
}
