package onsite.coach.mock;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import onsite.debrief.Ceiling;
import onsite.debrief.Fact;
import onsite.debrief.Measured;
import onsite.exercise.interview.Grade;

/// What was measured in one exercise, or in a whole round.
///
/// @param counts false if there's too little work for a grade
public record Measurement(Measured measured, boolean counts) {

    /// For an exercise without any result.
    ///
    /// @param early whether the round ended in its first third
    public static Measurement unfinished(String headline, boolean early) {
        return failed(headline, List.of(), headline, !early);
    }

    static Measurement failed(String headline, List<Fact> facts, String reason, boolean counts) {
        return new Measurement(
                new Measured(
                        List.of(headline), facts, Optional.of(new Ceiling(Grade.NO, reason)), Optional.of(Grade.NO)),
                counts);
    }

    /// For an exercise that's judged by running it. Words can lower its grade, but not raise it.
    ///
    /// @param vote empty if there's too little work
    public static Measurement judged(List<String> headline, List<Fact> facts, Optional<Grade> vote) {
        Optional<Ceiling> ceiling = vote.filter(grade -> grade != Grade.STRONG_YES)
                .map(grade -> new Ceiling(grade, String.join(" ", headline)));
        return new Measurement(new Measured(headline, facts, ceiling, vote), vote.isPresent());
    }

    /// A round gets the lowest ceiling and the lowest result of its exercises.
    ///
    /// @param parts by the number of their question; not empty
    /// @param questions how many the round has, including those that nothing measures
    public static Measurement of(SortedMap<Integer, Measurement> parts, int questions) {
        if (questions == 1) {
            return parts.firstEntry().getValue();
        }
        List<String> headline = new ArrayList<>();
        List<Fact> facts = new ArrayList<>();
        List<Ceiling> ceilings = new ArrayList<>();
        parts.forEach((number, part) -> {
            String name = "Question " + number + ": ";
            headline.add(name + String.join(" ", part.measured.headline()));
            part.measured
                    .facts()
                    .forEach(
                            fact -> facts.add(new Fact(name + fact.name(), fact.value(), fact.text(), fact.assumed())));
            part.measured.ceiling().ifPresent(it -> ceilings.add(new Ceiling(it.grade(), name + it.reason())));
        });
        List<Grade> alone = parts.values().stream()
                .flatMap(part -> part.measured.alone().stream())
                .toList();
        var measured = new Measured(
                headline,
                facts,
                Ceiling.lowest(ceilings.stream()),
                alone.size() == questions ? Optional.of(Collections.min(alone)) : Optional.empty());
        return new Measurement(measured, parts.values().stream().allMatch(Measurement::counts));
    }

    /// Adds the interviewer's help, which an exercise's own page can't see.
    public Measurement withHints(int hints) {
        if (hints == 0) {
            return this;
        }
        Optional<Ceiling> ceiling =
                Ceiling.lowest(Stream.concat(measured.ceiling().stream(), Hints.ceiling(hints).stream()));
        return new Measurement(
                new Measured(
                        measured.headline(),
                        Stream.concat(measured.facts().stream(), Stream.of(Hints.fact(hints)))
                                .toList(),
                        ceiling,
                        measured.alone()
                                .map(grade -> Collections.min(
                                        List.of(grade, ceiling.orElseThrow().grade())))),
                counts);
    }

    /// Adds what one kind of round measures besides the verdicts.
    public Measurement withFacts(List<Fact> more) {
        List<Fact> facts =
                Stream.concat(measured.facts().stream(), more.stream()).toList();
        return new Measurement(new Measured(measured.headline(), facts, measured.ceiling(), measured.alone()), counts);
    }

    /// Caps the grade at no, with or without a reader, unless something else already has.
    ///
    /// @param reason a sentence, which joins the headline
    public Measurement rulingOutYes(String reason) {
        if (measured.rulesOutYes()) {
            return this;
        }
        return new Measurement(
                new Measured(
                        Stream.concat(measured.headline().stream(), Stream.of(reason))
                                .toList(),
                        measured.facts(),
                        Optional.of(new Ceiling(Grade.NO, reason)),
                        measured.alone().map(_ -> Grade.NO)),
                counts);
    }

    /// For a round that only a reader can pass.
    public Measurement needingReader() {
        return new Measurement(
                new Measured(measured.headline(), measured.facts(), measured.ceiling(), Optional.empty()), counts);
    }
}
