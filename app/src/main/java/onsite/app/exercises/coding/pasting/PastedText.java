package onsite.app.exercises.coding.pasting;

import java.time.Instant;
import java.util.List;
import java.util.random.RandomGenerator;
import onsite.app.platform.registry.PastedProblem;
import onsite.app.platform.registry.PastedProblems;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.text.Refusals;
import onsite.catalog.PastedPackage;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;

/// Stores a newly pasted question.
final class PastedText {
    private static final String SLUG_CHARACTERS = "23456789abcdefghjkmnpqrstvwxyz";
    private static final int SLUG_LENGTH = 8;

    private PastedText() {}

    /// @return its slug; that of an earlier one, if it has the same text
    static Slug add(PastedProblems pasted, String text, RandomGenerator random, Instant now) {
        String question = question(text);
        List<JournalEntry<PastedProblem>> all = pasted.entries().current();
        for (JournalEntry<PastedProblem> entry : all) {
            if (entry.body().question().equals(question) && PastedProblems.isId(entry.id())) {
                return new Slug(entry.id());
            }
        }
        if (all.size() >= PastedProblem.COUNT_MAX) {
            throw Refusals.invalid(
                    "Too many questions", "You can have up to 200 pasted coding questions. Delete one first.");
        }
        var slug = new StringBuilder(ExerciseId.PASTED_PREFIX);
        random.ints(SLUG_LENGTH, 0, SLUG_CHARACTERS.length()).forEach(i -> slug.append(SLUG_CHARACTERS.charAt(i)));
        pasted.entries().put(slug.toString(), PastedProblem.of(question), now);
        return new Slug(slug.toString());
    }

    /// Without the invisible characters that pages add.
    static String question(String text) {
        String question = text.replaceAll("\r\n?", "\n")
                .replace('\u00a0', ' ')
                .replaceAll("[\\p{Cc}\\u200b\\ufeff&&[^\\n\\t]]", "")
                .strip();
        if (question.isEmpty()) {
            throw Refusals.invalid("No question", "Paste a question.");
        }
        if (question.length() > PastedPackage.QUESTION_MAX) {
            throw Refusals.invalid(
                    "Too long", "A coding question can have up to 20,000 characters. Paste one at a time.");
        }
        return question;
    }
}
