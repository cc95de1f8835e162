package onsite.app.platform.html;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import onsite.career.typed.ParseResult;

/// A form's values and validation errors. `web/field.jte` shows both.
public class Form {
    private final Map<String, String> values;
    private final Map<String, String> complaints = new HashMap<>();
    private final Map<String, List<ParseResult.Choice>> choices = new HashMap<>();

    /// @param values by field; see [FormParams#typed]
    public Form(Map<String, String> values) {
        this.values = Map.copyOf(values);
    }

    public final Map<String, String> values() {
        return values;
    }

    /// A field's submitted value; may be empty.
    public final String value(String field) {
        return values.getOrDefault(field, "");
    }

    public final boolean has(String field) {
        return !value(field).isEmpty();
    }

    /// A field's validation error; empty if it's valid.
    public final String complaint(String field) {
        return complaints.getOrDefault(field, "");
    }

    public final boolean hasComplaints() {
        return !complaints.isEmpty();
    }

    /// Adds a validation error. Each field keeps its first one.
    public final void complain(String field, String sentence) {
        complaints.putIfAbsent(field, sentence);
    }

    /// @param sentence the error if the field is empty
    public final void require(String field, String sentence) {
        if (!has(field)) {
            complain(field, sentence);
        }
    }

    /// The suggested answers, if the field's error is a clarifying question.
    public final List<ParseResult.Choice> choices(String field) {
        return choices.getOrDefault(field, List.of());
    }

    /// The error as plain text, with any suggested answers spelled out, for files and commands.
    public final String problem(String field) {
        return choices(field).isEmpty()
                ? complaint(field)
                : new ParseResult.Question<>(complaint(field), choices(field)).problem();
    }

    /// Parses a field with a method of [onsite.career.typed.InputParser]. Ambiguous or invalid input becomes the
    /// field's error, and [FormParams#typed] picks up the chosen answer on resubmission.
    ///
    /// @return empty if the field is blank, ambiguous or invalid
    public final <T> Optional<T> read(String field, Function<String, ParseResult<T>> reader) {
        return has(field) ? accept(field, reader.apply(value(field))) : Optional.empty();
    }

    /// Returns the parsed value, or else records the field's error.
    public final <T> Optional<T> accept(String field, ParseResult<T> reading) {
        switch (reading) {
            case ParseResult.Value<T> _ -> {}
            case ParseResult.Refused<T> refused -> complain(field, refused.sentence());
            case ParseResult.Question<T> question -> {
                if (complaints.putIfAbsent(field, question.sentence()) == null) {
                    choices.put(field, question.choices());
                }
            }
        }
        return reading.found();
    }

    /// Parses a field; empty if it's blank or invalid.
    ///
    /// @param sentence the error if the reader returns nothing
    public final <T> Optional<T> read(String field, Function<String, Optional<T>> reader, String sentence) {
        Optional<T> read = has(field) ? reader.apply(value(field)) : Optional.empty();
        if (read.isEmpty() && has(field)) {
            complain(field, sentence);
        }
        return read;
    }
}
