package onsite.app.platform.registry;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.exercise.Difficulty;
import onsite.exercise.Slug;

/// A list of coding problems that the candidate pasted.
///
/// @param text as pasted
/// @param problems the slugs of those that Onsite recognized, in order
/// @param missing names those that Onsite doesn't have.
/// @param details one for each of the missing
/// @param byFrequency whether the candidate chose to sort it by its frequency column; empty if they made no choice
public record PersonalList(
        String name,
        String text,
        List<String> problems,
        List<String> missing,
        List<Detail> details,
        Optional<Boolean> byFrequency) {
    public static final JournalEntryKind<PersonalList> KIND =
            JournalEntryKind.of("own-list", PersonalList.class, Trait.WRITTEN, Trait.COUNTED_BY_ID);

    public static final int NAME_MAX = 80;
    public static final int TEXT_MAX = 500_000;
    public static final int LISTS_MAX = 100;
    public static final String TOO_LONG =
            "A list can have up to 500,000 characters. Keep only the problems that you want to solve.";

    /// @param place in the whole list, from 0
    /// @param link empty if the text had none
    public record Detail(int place, String link, Optional<Difficulty> difficulty) {
        public Detail {
            if (place < 0 || (!link.isEmpty() && !CustomExercise.isLink(link))) {
                throw new IllegalArgumentException(
                        "a missing problem needs a place from 0, and its link must be a web address");
            }
        }
    }

    public PersonalList(String name, String text, List<String> problems, List<String> missing) {
        this(
                name,
                text,
                problems,
                missing,
                IntStream.range(0, missing.size())
                        .mapToObj(i -> new Detail(problems.size() + i, "", Optional.empty()))
                        .toList(),
                Optional.empty());
    }

    public PersonalList {
        details = List.copyOf(details);
        if (details.size() != missing.size()) {
            throw new IllegalArgumentException("a list needs details for all its missing problems");
        }
        problems = List.copyOf(problems);
        missing = List.copyOf(missing);
        if (name.isBlank() || name.length() > NAME_MAX) {
            throw new IllegalArgumentException("a list needs a name of at most " + NAME_MAX + " characters");
        }
        if (text.length() > TEXT_MAX) {
            throw new IllegalArgumentException("a list can have at most " + TEXT_MAX + " characters");
        }
        if (!problems.stream().allMatch(Slug::isSlug)) {
            throw new IllegalArgumentException("a list's problems must be slugs");
        }
    }
}
