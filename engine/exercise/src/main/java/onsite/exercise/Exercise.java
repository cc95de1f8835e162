package onsite.exercise;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.exercise.interview.RoundType;

/// What every exercise has, whatever kind it is. Lists, search, the plan and mock interviews know
/// nothing else.
///
/// @param aliases other names and words by which people look for it
/// @param group of similar exercises: a problem's category, a question's theme, a card's deck
/// @param topics that it trains, the main one first; may be empty
/// @param rounds of an interview that it prepares for, the main one first; may be empty
/// @param expected time that it takes a candidate who is ready
/// @param link to where it is, if that's another site
/// @param text Markdown that search reads
public record Exercise(
        ExerciseId id,
        String name,
        List<String> aliases,
        Difficulty difficulty,
        String group,
        List<String> topics,
        List<RoundType> rounds,
        Duration expected,
        Optional<String> link,
        String text,
        Teaser teaser) {
    private static final Duration BRIEF_MAX = Duration.ofMinutes(5);

    public Exercise {
        aliases = List.copyOf(aliases);
        topics = List.copyOf(topics);
        rounds = List.copyOf(rounds);
        if (expected.toMinutes() < 1) {
            throw new IllegalArgumentException(id + " takes " + expected);
        }
    }

    /// An exercise without a question or a picture of its own.
    public Exercise(
            ExerciseId id,
            String name,
            List<String> aliases,
            Difficulty difficulty,
            String group,
            List<String> topics,
            List<RoundType> rounds,
            Duration expected,
            Optional<String> link,
            String text) {
        this(id, name, aliases, difficulty, group, topics, rounds, expected, link, text, Teaser.NONE);
    }

    public Exercise with(Teaser other) {
        return new Exercise(id, name, aliases, difficulty, group, topics, rounds, expected, link, text, other);
    }

    /// What lists ask below its name; empty if it has no question.
    public String question() {
        return teaser.question();
    }

    public int minutes() {
        return (int) expected.toMinutes();
    }

    /// Whether people do many of them in a row, like cards.
    public boolean isBrief() {
        return expected.compareTo(BRIEF_MAX) < 0;
    }

    /// The programming language that it is about, which one of its topics names.
    public Optional<Language> language() {
        return topics.stream().flatMap(topic -> Language.of(topic).stream()).findFirst();
    }
}
