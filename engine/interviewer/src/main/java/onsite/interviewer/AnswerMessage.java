package onsite.interviewer;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// One turn of the candidate in a question round. Stories are full of words such as "stuck" and "done", so only the
/// last sentence can address the interviewer.
///
/// @param act of the last sentence
/// @param answers whether it has words that belong to the answer
record AnswerMessage(DialogueAct act, boolean answers) {
    private static final int REQUEST_WORDS_MAX = 30;
    private static final Pattern LEAD_IN = Pattern.compile(
            "^(?:(?:u+[hm]+|hm+|ok|okay|so|and|but|well|oh|sorry|im sorry|yeah|sure|honestly|actually|thanks|thank you|got it"
                    + "|(?:thats a )?(?:good|great|tough|quick) (?:question|one))\\b ?){1,6}");
    private static final Pattern REPORTED = Pattern.compile("\\b(?:asked|said|told|kept|he|she|they|had to)\\b");
    private static final Pattern TO_INTERVIEWER = Pattern.compile(
            "^(?:(?:do|would|are|can|could|did) you|(?:should|shall|can|may) (?:i|we)|is (?:it|this|that|there)|are we"
                    + "|does (?:it|this|that)|how (?:much detail|technical|deep|long should)|what (?:kind|sort|counts))\\b");

    private record Wording(DialogueAct act, Pattern pattern) {
        Wording(DialogueAct act, String regex) {
            this(act, Pattern.compile(regex));
        }
    }

    /// The first that fits wins.
    private static final List<Wording> WORDINGS = List.of(
            new Wording(
                    DialogueAct.ASK_MOMENT,
                    "(?:just )?(?:give me|(?:can|could|may) i (?:have|take|get)|i need|let me take) (?:\\w+ ){1,4}(?:second|sec|minute|moment)s?\\b.*"
                            + "|let me (?:just )?think(?: \\w+){0,7}|(?:one|just a) (?:sec|second|moment)(?: please)?|(?:hold|hang) on"),
            // "Does that answer it?"
            new Wording(
                    DialogueAct.DONE,
                    "(?:does|did|i hope|hopefully) (?:that|this|i) (?:answers?|covers?|helps?|makes? sense)\\b.*"
                            + "|is (?:that|this) (?:enough|what you|the (?:kind|sort) of)\\b.*"
                            + "|(?:i think |i guess )?(?:thats|that is) (?:about |pretty much |basically )?(?:it|all|me|the story|my story|my answer)"
                            + "|(?:i think )?(?:im|i am) (?:done|finished)|(?:should i|do you want me to) (?:go on|go deeper|say more)"),
            new Wording(
                    DialogueAct.MAY_PICK_EXAMPLE,
                    "(?:(?:can|could|may) i|is it (?:ok|okay|fine|alright) (?:if i|to)) (?:talk about|tell you about|(?:use|give|pick|share) .*(?:example|story|project|one|something))\\b.*"
                            + "|(?:can it be|is it (?:ok|okay|fine) if its) (?:from|about) .*|does (?:it|the \\w+) (?:have|need) to be (?:from|recent|work).*"),
            // "I can't think of one."
            new Wording(
                    DialogueAct.STUCK,
                    "i (?:really )?(?:cant|cannot) (?:really )?(?:think of|come up with) (?:one|any|anything|an? (?:\\w+ )?(?:one|example|time|story))(?: \\w+){0,6}"
                            + "|nothing (?:really )?comes to mind|(?:im|i am) (?:stuck|blanking|drawing a blank)(?: here)?"
                            + "|i dont (?:think i )?have (?:one|an? (?:good )?(?:example|story))(?: for that)?|(?:thats|that has) never happened to me"),
            new Wording(
                    DialogueAct.GIVE_UP,
                    "(?:can we|could we|lets|id like to) (?:skip (?:this|that|it)(?: one| question)?|move on)|next question(?: please)?"
                            + "|(?:can|could|may) (?:i|we|you) (?:have|get|try|do|ask|ask me|give me)"
                            + " (?:another|a different) (?:one|question)(?: please| instead)?"),
            // "Hmm, good question."
            new Wording(DialogueAct.ACKNOWLEDGE, "|hi|hello"));

    static AnswerMessage of(String text) {
        List<DialogueAct> acts = Wordings.sentences(text).stream()
                .map(AnswerMessage::classify)
                .filter(each -> each != DialogueAct.ACKNOWLEDGE)
                .toList();
        if (acts.isEmpty()) {
            return text.isBlank()
                    ? new AnswerMessage(DialogueAct.STATEMENT, true)
                    : new AnswerMessage(DialogueAct.ACKNOWLEDGE, false);
        }
        return new AnswerMessage(acts.getLast(), acts.contains(DialogueAct.STATEMENT));
    }

    private static DialogueAct classify(String sentence) {
        String words = LEAD_IN.matcher(plain(sentence)).replaceFirst("");
        if (Wordings.countWords(words) > REQUEST_WORDS_MAX) {
            return DialogueAct.STATEMENT;
        }
        if (words.isEmpty() && sentence.endsWith("?")) {
            return DialogueAct.ASK_REPEAT;
        }
        return WORDINGS.stream()
                .filter(each -> each.pattern().matcher(words).matches())
                .map(Wording::act)
                .findFirst()
                .orElseGet(() -> classifyByAct(sentence, words));
    }

    /// A sentence that ends with a question mark addresses the interviewer, unless it's reported or rhetorical.
    private static DialogueAct classifyByAct(String sentence, String words) {
        boolean addressed = TO_INTERVIEWER.matcher(words).find();
        boolean mayAsk = sentence.endsWith("?")
                || words.matches("(?:say|repeat|please|what|how|give me|i didnt|i dont|im not)\\b.*");
        if (!addressed && (!mayAsk || REPORTED.matcher(words).find())) {
            return DialogueAct.STATEMENT;
        }
        DialogueAct act = CandidateMessage.of(sentence).act();
        boolean asks = sentence.endsWith("?") && (addressed || !Wordings.matches("rhetorical", sentence));
        return switch (act) {
            case ASK_REPEAT, ASK_MEANING, ASK_TIME_LEFT, ASK_SCORE -> act;
            case ASK_HINT, ASK_SOLUTION -> DialogueAct.ASK_HINT;
            case MOVE_ON -> DialogueAct.GIVE_UP;
            default -> asks ? DialogueAct.QUESTION : DialogueAct.STATEMENT;
        };
    }

    /// Whether a question leaves the interviewer a choice that the candidate can just as well make.
    static boolean asksForPreference(String text) {
        String words =
                LEAD_IN.matcher(plain(Wordings.sentences(text).getLast())).replaceFirst("");
        return words.contains(" or ") || TO_INTERVIEWER.matcher(words).find();
    }

    private static String plain(String sentence) {
        return sentence.toLowerCase(Locale.ROOT)
                .replaceAll("['’]", "")
                .replaceAll("[^\\p{L}\\p{N}]+", " ")
                .strip();
    }
}
