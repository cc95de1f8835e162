package onsite.migrations.estimates;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.systemdesign.estimates.Quantity;

/// A number in a sentence, with the words around it.
///
/// @param text the number and its units, as a [UnitCalculator] reads them
/// @param before the words since the previous number
/// @param after the words from its digits to the end of its clause, or to the next number
/// @param clause its whole clause, with any other numbers
/// @param position its offset in the text
public record NumberMention(
        String text, String before, String after, String clause, int position, boolean inParentheses) {
    private static final int MENTIONS_MAX = 60;

    private static final String LINKS =
            "is|are|equals?|gives?|gets?|makes?|comes?|means|leaves|yields|needs|be|that.?s|it.?s";
    private static final String DIGITS =
            "(?<![\\p{L}\\d])" + SpokenNumbers.DIGITS + "(?:[e^]\\d{1,2})?(?!\\d|(?:st|nd|rd|th|[ap]m)\\b)";
    private static final String UNIT = "(?: ?(?:" + SpokenUnits.SIZE + "|" + SpokenUnits.TIME + "(?!-)))?";
    private static final String NOUNS = "(?:[ /](?!(?:" + LINKS + "|for|so|and|or|in|with)\\b)[a-z-]+){0,4}?";
    private static final String PER_TIME = "(?: ?/ ?| (?:an?|per|each|every) )(?<time>" + SpokenUnits.TIME + ")";
    private static final String RATE = "(?:(?<!%|bps)" + NOUNS + "(?:" + PER_TIME + "| ?(?<rate>[rqtw]ps)\\b))?";
    private static final String GROUP = "\\( ?~?\\d[^()=→\n*×/÷+−-]*(?:[*×/÷+−-](?:[^()=→\n]|\\([^()]*\\)){1,80})\\)";
    private static final String BRACKETS = "(?<=[*×/÷+] ?)" + GROUP + "|(?<!\\w ?)" + GROUP + "(?= ?[*×/÷+])";
    private static final Pattern MENTION = Pattern.compile(
            "(?i)(?<amount>" + BRACKETS + "|" + DIGITS + "(?:%|" + SpokenUnits.SCALE + "?" + UNIT + "))" + RATE);

    /// A unit in front of its number, as in `per day: 10M` or `peak QPS is 500`.
    private static final Pattern LEADING_RATE = Pattern.compile(
            "(?i)(?:(?:per |/)(?<time>" + SpokenUnits.TIME + ")|\\b[rqtw]ps)[a-z ]{0,12}(?:[:=≈]| is| that's)[ ~]*$");

    private static final Pattern CLAUSE_END =
            Pattern.compile("(?i)[;!?()#|\n]|[,.](?!\\d)|//| [-–] |\\b(?:and|then|so|but|because|since|which)\\b");
    private static final Pattern EQUALS = Pattern.compile("(?i)[=≈→]|\\b(?:" + LINKS + ")\\b");
    private static final Pattern OPERATOR = Pattern.compile("([*×÷+−]|(?<!/)/(?!/| ?\\p{L}))([^*×÷+−]*)$");
    private static final Pattern FACTOR = Pattern.compile("(?i)^x\\b");
    private static final Pattern PER_ITEM =
            Pattern.compile("(?i)^(?:[ /](?!with )[a-z]+){0,3}?(?: apiece\\b|(?: each\\b ?+| per |/)(?!"
                    + SpokenUnits.TIME + "|(?<=/)[ ~(]*$))|^(?: [a-z]+)? an? (?:pop|piece|record|row|box|server|node)");
    private static final Pattern NOUN = Pattern.compile(
            "(?i)^ (?!(?:" + LINKS + "|at|on|in|for|to|or|if|with|as|an?|i|we|of|by|give"
                    + "|peak|total|overall|combined|all|average|avg|max|tops|roughly|about|maybe|probably|should|would|during|when|once|after)\\b)[a-z]");

    /// Words before a number that say how it relates to the previous one.
    enum Cue {
        CONCLUDES("so|total|overall|together|altogether|combined|in all|therefore|thus|hence|answer|final"),
        ROUNDS(
                "call (?:it|that)|round(?:ed|ing|s)?|say|basically|go with|(?:plan|design|size|provision|budget) for|provision|bump|make it|pad"),
        CORRECTS(
                "no(?= ?[,.!]| ~?$| that| it)|nope|wait|sorry|oops|whoops|actually|i meant?|make that|scratch that|correction|off by|too (?:high|low)|or rather|err?"),
        REJECTS("(?:not|instead of|rather than)(?=[ ~×]*$)"),
        EXPLAINS("because|since|assum\\w+|given|based on|from|incl\\w*|already|only adds?|using"),
        HEDGES("maybe|perhaps|probably|more like|closer to|up to"),
        OFFERS_ALTERNATIVE("or");

        private final Pattern words;

        Cue(String words) {
            this.words = Pattern.compile("(?i)\\b(?:" + words + ")\\b");
        }
    }

    public static List<NumberMention> in(String prose) {
        String text = SpokenMath.inSigns(prose);
        List<MatchResult> found = MENTION.matcher(text).results().toList();
        List<NumberMention> mentions = new ArrayList<>();
        for (int i = Math.max(0, found.size() - MENTIONS_MAX); i < found.size(); i++) {
            MatchResult match = found.get(i);
            String head = text.substring(0, match.start());
            String before = head.substring(i == 0 ? 0 : found.get(i - 1).end());
            int to = i + 1 == found.size() ? text.length() : found.get(i + 1).start();
            String after = firstClause(text.substring(match.end("amount"), to));
            String clause = lastClause(head) + firstClause(text.substring(match.start()));
            boolean inParentheses =
                    head.lastIndexOf('(') > head.lastIndexOf(')') || head.lastIndexOf('#') > head.lastIndexOf('\n');
            String amount = match.group("amount") + perTime(match, before, after);
            mentions.add(new NumberMention(amount, before, after, clause, match.start(), inParentheses));
        }
        return mentions;
    }

    private static String perTime(MatchResult match, String before, String after) {
        if (match.group("rate") != null) {
            return "/s";
        }
        if (match.group("time") != null) {
            return "/" + match.group("time");
        }
        Matcher leading = LEADING_RATE.matcher(before);
        if (leading.find()
                && !OPERATOR.matcher(after).find()
                && !FACTOR.matcher(after).find()
                && !match.group().endsWith("%")) {
            return leading.group("time") == null ? "/s" : "/" + leading.group("time");
        }
        return "";
    }

    private static String firstClause(String text) {
        return CLAUSE_END.split(text, 2)[0];
    }

    private static String lastClause(String text) {
        return List.of(CLAUSE_END.split(text, -1)).getLast();
    }

    NumberMention withText(String changed) {
        return new NumberMention(changed, before, after, clause, position, inParentheses);
    }

    NumberMention inPlaceOf(NumberMention mistake) {
        return new NumberMention(text, mistake.before, after, clause, position, inParentheses);
    }

    public Quantity value() {
        return Arithmetic.evaluate(text);
    }

    /// The sign that applies this number to what came before; empty if there's none.
    public String operator() {
        Matcher sign = OPERATOR.matcher(before);
        if (!sign.find()) {
            return "";
        }
        String between = sign.group(2);
        boolean isCutOff =
                CLAUSE_END.matcher(between).find() || EQUALS.matcher(between).find();
        boolean isOpenEnded =
                Cue.ROUNDS.words.matcher(between).find() && sign.group(1).equals("+") && !isFactor();
        return isCutOff || isOpenEnded ? "" : sign.group(1).replace('*', '×').replace('/', '÷');
    }

    boolean has(Cue cue) {
        return cue.words.matcher(before).find();
    }

    boolean startsClause() {
        return CLAUSE_END.matcher(before).find();
    }

    boolean followsEquals() {
        return EQUALS.matcher(before).find();
    }

    boolean concludes() {
        return (has(Cue.CONCLUDES) || has(Cue.ROUNDS) || has(Cue.CORRECTS)) && !isAlternative();
    }

    /// Such as the second number of `300 or 400`.
    boolean isAlternative() {
        return has(Cue.OFFERS_ALTERNATIVE) && !has(Cue.CORRECTS);
    }

    /// Such as `5x` or `20%`.
    boolean isFactor() {
        return text.endsWith("%") || FACTOR.matcher(after).find();
    }

    /// Such as `2 KB each` or `500/s per server`.
    boolean isPerItem() {
        return PER_ITEM.matcher(after).find();
    }

    /// Whether it says what it counts, as in `20 servers`.
    public boolean hasNoun() {
        return NOUN.matcher(after).find();
    }

    /// The words on both sides that may say what it counts. Those of an earlier number in its clause are left out.
    public String label() {
        String lead = lastClause(before);
        if (!startsClause() && before.length() < position && lead.contains(": ")) {
            return lead.substring(lead.lastIndexOf(": ")) + " " + EQUALS.split(after, 2)[0];
        }
        boolean isFirstInClause = startsClause() || before.length() == position;
        return (isFirstInClause ? lead : List.of(EQUALS.split(lead, -1)).getLast()) + " " + EQUALS.split(after, 2)[0];
    }
}
