package onsite.app.web;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import onsite.career.typed.Reading;

/// What was typed into a form, and what's wrong with it. `web/field.jte` shows both.
public class Form {
    private final Map<String, String> values;
    private final Map<String, String> complaints = new HashMap<>();
    private final Map<String, List<Reading.Choice>> choices = new HashMap<>();

    /// @param values by field; see [Forms#typed]
    public Form(Map<String, String> values) {
        this.values = Map.copyOf(values);
    }

    public final Map<String, String> values() {
        return values;
    }

    /// What was typed into a field; may be empty.
    public final String value(String field) {
        return values.getOrDefault(field, "");
    }

    public final boolean has(String field) {
        return !value(field).isEmpty();
    }

    /// What's wrong with a field; empty if it's fine.
    public final String complaint(String field) {
        return complaints.getOrDefault(field, "");
    }

    public final boolean hasComplaints() {
        return !complaints.isEmpty();
    }

    /// Each field keeps its first complaint.
    public final void complain(String field, String sentence) {
        complaints.putIfAbsent(field, sentence);
    }

    /// @param sentence what to say if the field is empty
    public final void require(String field, String sentence) {
        if (!has(field)) {
            complain(field, sentence);
        }
    }

    /// The answers to choose from if the field's complaint is a question.
    public final List<Reading.Choice> choices(String field) {
        return choices.getOrDefault(field, List.of());
    }

    /// The complaint as a file or a command shows it, where nobody can click an answer.
    public final String problem(String field) {
        return choices(field).isEmpty()
                ? complaint(field)
                : new Reading.Question<>(complaint(field), choices(field)).problem();
    }

    /// Reads a field with a method of [onsite.career.typed.Typed]. A question or a refusal becomes
    /// the field's complaint, and [Forms#typed] picks up the answer when the form comes back.
    ///
    /// @return empty if the field is, or if it has no value yet
    public final <T> Optional<T> read(String field, Function<String, Reading<T>> reader) {
        return has(field) ? accept(field, reader.apply(value(field))) : Optional.empty();
    }

    /// The value, or else a complaint about the field.
    public final <T> Optional<T> accept(String field, Reading<T> reading) {
        switch (reading) {
            case Reading.Value<T> _ -> {}
            case Reading.Refused<T> refused -> complain(field, refused.sentence());
            case Reading.Question<T> question -> {
                if (complaints.putIfAbsent(field, question.sentence()) == null) {
                    choices.put(field, question.choices());
                }
            }
        }
        return reading.found();
    }

    /// Empty if the field is.
    ///
    /// @param sentence what to say if the reader returns nothing
    public final <T> Optional<T> read(String field, Function<String, Optional<T>> reader, String sentence) {
        Optional<T> read = Optional.of(value(field)).filter(_ -> has(field)).flatMap(reader);
        if (read.isEmpty() && has(field)) {
            complain(field, sentence);
        }
        return read;
    }
}
