package onsite.app.study.erase;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import onsite.app.platform.store.database.BackupService;
import onsite.app.platform.store.erasure.Erasable;

/// Explains an erasure before the person confirms it.
///
/// @param name of the thing; for code, a note or a conversation, of its exercise
public record EraseWarning(Erasable.Type type, String name) {
    public static final String FINAL = "You can't undo this.";

    static final String STAYS_ERASED =
            "New exports won't have it, and importing an export or restoring a backup won't bring it back.";

    static final String IN_A_GROUP =
            "The server's backups keep their copies until its administrator deletes them, and so"
                    + " do exports that you've made.";

    /// Names the copies that one person's Onsite can't reach.
    public static String remainingCopies(BackupService backups) {
        String files = backups.untouchedByErasures().stream()
                .map(Path::getFileName)
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
        return "Erasing includes Onsite's automatic backups, but not the backups and exports that you've made yourself."
                + (files.isEmpty() ? "" : " These stay in " + backups.folder() + ": " + files + ".");
    }

    /// Such as `your note on Two Sum`.
    public String subject() {
        String noun = ErasableNames.noun(type).toLowerCase(Locale.ROOT);
        return switch (type) {
            case CODE -> "your code for " + name;
            case NOTE -> "your note on " + name;
            case CONVERSATION -> "your conversation with the tutor about " + name;
            case COMMENT -> "the comment “" + name + "”";
            case IMPORT -> "the undone import of " + name;
            case QUESTION, PROBLEM, DESIGN -> "your question “" + name + "”";
            case PREFERENCES, SIGNATURE, PLAN -> "your " + noun;
            default -> "your " + noun + " “" + name + "”";
        };
    }

    public List<String> effects() {
        return List.of(scope(type), STAYS_ERASED);
    }

    static String scope(Erasable.Type type) {
        return switch (type) {
            case ROUND ->
                "Erasing a round removes its conversation, code, drawings, transcripts, feedback, grade and retries.";
            case CODE ->
                "Erasing code removes every submission and draft for the exercise, with their ratings and comments. Code from rounds"
                        + " stays with those rounds.";
            case CONVERSATION ->
                "Erasing a conversation removes every question and reply. The hints you used still count.";
            case QUESTION ->
                "Erasing a question also takes it out of its mock rounds and the titles of your stories, along with"
                        + " whatever a model asked or wrote about it. Your own answers and your grades stay, even if an"
                        + " answer repeats it.";
            case PROBLEM ->
                "Erasing a coding question removes its tests, too. Your submissions stay, with the inputs in their"
                        + " verdicts, and so does what you said in its mock rounds.";
            case DESIGN -> "Erasing a design question also erases the mock rounds that asked it.";
            case OFFER ->
                "Erasing an offer also erases your counteroffer to its company, and the practice calls that name it.";
            case CARD, DECK -> "Erasing a card also removes its reviews, and the pictures that no other card shows.";
            case STORY -> "Erasing a story also removes its rehearsals and their feedback.";
            case IMPORT ->
                "Erasing an import removes what it added, including pictures and code. Anything that's still on your"
                        + " pages stays, such as what you've practiced or changed since.";
            case COMMENT -> "Your teachers can't read an erased comment anymore, either.";
            case NOTE, LIST, EXERCISE, WIN, APPLICATION, PAY, NEGOTIATION, PREFERENCES, SIGNATURE, PLAN, DRAFT ->
                "Erasing removes all earlier versions, too.";
        };
    }
}
