package onsite.app.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.text.Legible;

/// One line of a story, while it's being written.
final class Line {
    static final int NOTE_MAX = 70;

    /// How much a reader needs it.
    enum Weight {
        ROUTINE,
        NEWS,
        /// Never folded.
        ESSENTIAL
    }

    /// A field of a server has another value. With an empty `field`, the server has no fields
    /// anymore, and `value` may say why.
    record Change(String server, String field, String value) {
        /// Such as `n1.likes = 2`. A long value loses its middle, because it grows at its end.
        Optional<String> note() {
            String text = Sentence.value(value);
            int half = NOTE_MAX / 2;
            String brief = text.length() <= NOTE_MAX
                    ? text
                    : text.substring(0, half) + "…" + text.substring(text.length() - half);
            return Optional.of(Legible.of(server + "." + field + " = " + brief)).filter(_ -> !field.isEmpty());
        }
    }

    /// A request or a response, on a server's lane.
    record Mark(String server, String label, Kind kind) {
        enum Kind {
            USUAL,
            EVIDENCE,
            OFFENDING
        }
    }

    final int number;
    final int at;
    final List<Sentence> sentences = new ArrayList<>();

    /// What servers printed, logged and wrote.
    final List<String> notes = new ArrayList<>();

    /// The changes that are worth a note.
    final List<Change> learned = new ArrayList<>();

    final List<Change> changes = new ArrayList<>();
    final List<Mark> marks = new ArrayList<>();

    /// The messages that are sent in this line, and those that arrive in it, as indices.
    final List<Integer> sent = new ArrayList<>();

    final List<Integer> arrived = new ArrayList<>();

    /// The servers that do what the line is about.
    final List<String> servers = new ArrayList<>();

    /// What it's about, such as `send merge`. Others who do the same at the same time may join it.
    final String topic;

    /// How many requests begin in it.
    int requests;

    Weight weight = Weight.ROUTINE;

    Line(int number, int at, String topic) {
        this.number = number;
        this.at = at;
        this.topic = topic;
    }

    Line weigh(Weight atLeast) {
        weight = atLeast.compareTo(weight) > 0 ? atLeast : weight;
        return this;
    }

    Line say(Sentence sentence) {
        sentences.add(sentence);
        return this;
    }

    /// For when another server has joined.
    Line sayInstead(Sentence sentence) {
        sentences.clear();
        return say(sentence);
    }

    Sentence words() {
        return Sentence.joined(sentences);
    }
}
