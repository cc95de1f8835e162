package onsite.exercise;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import onsite.exercise.interview.RoundType;

/// The metadata that all kinds of exercises share. Lists, search, the plan and mock interviews use nothing else.
///
/// @param aliases other names and search terms
/// @param group a problem's category, a question's theme, or a card's deck
/// @param topics that it trains, the main one first; may be empty
/// @param rounds the round types that it prepares for, the main one first; may be empty
/// @param expected the time that a well-prepared candidate needs
/// @param link its URL, if it's on another site
/// @param text Markdown to index for search
/// @param languages that it can be solved in, the default first; empty if it takes no code
public record ExerciseInfo(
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
        ExerciseTeaser teaser,
        List<Language> languages) {
    private static final Duration BRIEF_MAX = Duration.ofMinutes(5);

    public ExerciseInfo {
        aliases = List.copyOf(aliases);
        topics = List.copyOf(topics);
        rounds = List.copyOf(rounds);
        languages = List.copyOf(languages);
        if (expected.toMinutes() < 1) {
            throw new IllegalArgumentException(id + " takes " + expected);
        }
    }

    /// Creates an exercise without a teaser.
    public ExerciseInfo(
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
        this(
                id,
                name,
                aliases,
                difficulty,
                group,
                topics,
                rounds,
                expected,
                link,
                text,
                ExerciseTeaser.NONE,
                List.of());
    }

    public ExerciseInfo with(ExerciseTeaser other) {
        return new ExerciseInfo(
                id, name, aliases, difficulty, group, topics, rounds, expected, link, text, other, languages);
    }

    /// This exercise, solvable in these languages.
    public ExerciseInfo in(List<Language> others) {
        return new ExerciseInfo(
                id, name, aliases, difficulty, group, topics, rounds, expected, link, text, teaser, others);
    }

    /// Whether somebody who knows these languages can do it.
    public boolean suits(Collection<Language> known) {
        return languages.isEmpty()
                || languages.contains(Language.SQL)
                || languages.stream().anyMatch(known::contains);
    }

    /// The teaser question that lists show under its name; may be empty.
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

    /// The programming language that the exercise is about, if one of its topics is a language.
    public Optional<Language> language() {
        return topics.stream().flatMap(topic -> Language.of(topic).stream()).findFirst();
    }
}
