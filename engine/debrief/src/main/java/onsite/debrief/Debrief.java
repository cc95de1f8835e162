package onsite.debrief;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;

/// What a model or a friend made of a round, after Onsite has checked the quotes and applied the ceiling. The
/// components are part of the data format.
///
/// @param grade empty for a moment that was tried again, and for advice without a grade
/// @param counts false unless the grade is from a friend, or from a model that passed the [GradingCheck]
/// @param capped why the grade is lower than the reader's, as a sentence; empty if it isn't
/// @param role the level that it was graded for
/// @param level the one that the round showed
/// @param better whether a moment went better when it was tried again; empty for anything else
/// @param text Markdown, in which `[12](#line-12)` refers to a line of the round; may be empty
/// @param weaknesses the main one first
/// @param confirmed the number of the line that bears out each [Round.Claim], by its id
/// @param reader empty if Onsite wrote the text
/// @param words the [Round#digest] of what it's about
public record Debrief(
        Optional<Grade> grade,
        boolean counts,
        String capped,
        Level role,
        Optional<Level> level,
        Optional<Boolean> better,
        String text,
        List<Habit> weaknesses,
        Map<String, Integer> confirmed,
        Optional<Reader> reader,
        String words) {

    private static final String EARLIER_ADVICE = "\n\n## Earlier advice\n\n";

    public Debrief {
        weaknesses = List.copyOf(weaknesses);
        confirmed = Collections.unmodifiableMap(new TreeMap<>(confirmed));
    }

    /// A friend's grade has the same ceiling as a model's.
    public static Debrief byFriend(Round round, Grade grade, String note, Map<String, Integer> confirmed, String name) {
        return new Debrief(
                        Optional.of(grade),
                        true,
                        "",
                        round.level(),
                        Optional.empty(),
                        Optional.empty(),
                        note,
                        List.of(),
                        confirmed,
                        Optional.of(new Reader(Reader.Delivery.FRIEND, name)),
                        round.digest())
                .under(round.measured().ceiling());
    }

    /// Empty unless it counts.
    public Optional<Grade> countedGrade() {
        return counts ? grade : Optional.empty();
    }

    /// The level that a yes is for, if that's below the candidate's.
    public Optional<Level> lowerLevel() {
        return level.filter(shown ->
                shown.compareTo(role) < 0 && grade.filter(Grade::isForHiring).isPresent());
    }

    /// Such as `Yes, for a mid-level role`; empty without a grade.
    public String label() {
        return grade.map(Grade::label).orElse("")
                + lowerLevel()
                        .map(shown -> ", for a " + shown.label().toLowerCase(Locale.ROOT) + " role")
                        .orElse("");
    }

    public Debrief withText(String other) {
        return new Debrief(grade, counts, capped, role, level, better, other, weaknesses, confirmed, reader, words);
    }

    /// Takes over the advice of the debrief that it replaces, unless that came with a grade that didn't count.
    public Debrief replacing(Debrief earlier) {
        int kept = earlier.text.indexOf(EARLIER_ADVICE);
        if (kept >= 0) {
            return withText(text + earlier.text.substring(kept));
        }
        boolean isAdviceAlone = earlier.grade.isEmpty() && earlier.better.isEmpty() && !earlier.text.isBlank();
        return isAdviceAlone ? withText(text + EARLIER_ADVICE + earlier.text) : this;
    }

    /// Keeps the advice for a candidate who now aims at another level, but not the grade.
    public Debrief forAnotherRole() {
        String note = "This feedback was for a " + role.label().toLowerCase(Locale.ROOT) + " role"
                + (counts && grade.isPresent() ? ", where it got a " + label().toLowerCase(Locale.ROOT) : "") + ".\n\n";
        return new Debrief(
                Optional.empty(),
                false,
                "",
                role,
                Optional.empty(),
                better,
                note + text,
                weaknesses,
                Map.of(),
                reader,
                words);
    }

    /// Lowers a grade that's above the ceiling, and drops the level that came with it.
    public Debrief under(Optional<Ceiling> ceiling) {
        if (grade.isEmpty() || ceiling.isEmpty() || ceiling.get().allows(grade.get())) {
            return this;
        }
        return new Debrief(
                Optional.of(ceiling.get().grade()),
                counts,
                ceiling.get().reason(),
                role,
                Optional.empty(),
                better,
                text,
                weaknesses,
                confirmed,
                reader,
                words);
    }
}
