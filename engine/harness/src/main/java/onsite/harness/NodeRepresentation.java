package onsite.harness;

import onsite.exercise.Type;

/// The in-memory representation of the linked types: a submission's own nodes ([SubmissionNodes]) or an author's values
/// ([PlainValueNodes]).
interface NodeRepresentation {
    Class<?> classOf(Type.Linked type);

    /// @throws TypeMismatchException if the value isn't a valid list, tree or graph of this type
    void write(Type.Linked type, Object value, StringBuilder out);
}
