package onsite.app.group.people;

import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.app.platform.web.Member;

/// Decides whether somebody could mistake one member's name for another's.
///
/// Case, accents, spaces, punctuation and invisible characters make no difference, and neither do letters that look
/// like Latin ones. That's the skeleton of Unicode TS #39 §4, with a short table in place of its data. The rule against
/// mixing alphabets (§5.2) covers the scripts that the table lacks.
final class DisplayNames {
    /// Everything but letters, digits and vowel signs; then accents, and the letters and marks that are invisible.
    private static final Pattern IGNORED = Pattern.compile("[^\\p{L}\\p{M}\\p{N}]|[\\p{M}&&\\p{IsInherited}]"
            + "|[\\u02b0-\\u02ff\\u0640\\u115f\\u1160\\u17b4\\u17b5\\u180b-\\u180f]");

    /// Kana and Hangul follow Latin letters without a space, and so do Chinese characters.
    private static final String FOREIGN =
            "[\\p{L}&&[^\\p{IsLatin}\\p{IsCommon}\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsHangul}]]";

    private static final Pattern MIXED =
            Pattern.compile("\\p{IsLatin}[\\p{M}\\p{Cf}]*" + FOREIGN + "|" + FOREIGN + "[\\p{M}\\p{Cf}]*\\p{IsLatin}");

    /// Each word is a Latin letter, and then its look-alikes: Cyrillic, Greek, Armenian, Cherokee, Lisu and phonetic.
    private static final Map<Integer, String> LATIN = table("""
            AАΑᎪꓮ BВΒᏴꓐ CСϹᏟꓚ DᎠꓓĐÐ EЕΕᎬꓰ FϜꓝ GԌᏀꓖ HНΗҺᎻꓧ IІΙӀꓲǀ| JЈͿᎫꓙ KКΚᏦꓗ LԼᏞꓡŁ MМΜϺᎷꓟ NΝꓠ OОΟՕꓳØ0
            PРΡᏢꓑ QԚ RᎡᏒꓣ SЅՏᏚꓢ TТΤᎢꓔ UՍꓴ VѴᏙꓦ WԜᎳᏔꓪ XХΧꓫ YУҮΥᎩꓬ ZΖᏃꓜ
            aаαɑᴀ bЬʙ cсϲᴄ dԁᴅđ eеҽᴇ fꜰ gɡɢց hһհʜ iіιıɩɪ jјϳȷᴊ kкκᴋĸ lӏʟł mмᴍ nոηɴ oоοσօᴏø
            pрρᴘ qԛզ rгʀ sѕꜱ tтᴛ uυսᴜ vνѵᴠ wԝѡᴡ xхχ yуүγʏ zᴢ""");

    private DisplayNames() {}

    private static Map<Integer, String> table(String words) {
        Map<Integer, String> table = new HashMap<>();
        Pattern.compile("\\s+")
                .splitAsStream(words)
                .forEach(word -> word.chars().skip(1).forEach(each -> table.put(each, word.substring(0, 1))));
        return Map.copyOf(table);
    }

    /// Why a name can't be used; empty if it can.
    ///
    /// @param others everyone but the person who wants it
    public static Optional<String> objection(String name, List<Member> others) {
        if (spelling(name).isEmpty()) {
            return Optional.of("Enter a name with at least one letter or digit.");
        }
        if (isTaken(name, others)) {
            return Optional.of(
                    "Another member has this name, or one that looks like it. Add an initial or another part of your name.");
        }
        return MIXED.matcher(name).find()
                ? Optional.of("This name mixes alphabets within a word. Write each word in one alphabet.")
                : Optional.empty();
    }

    /// For a name that its owner didn't type: numbers it if it's taken, as in `Ines (2)`.
    public static String available(String name, List<Member> others) {
        boolean readable = !spelling(name).isEmpty() && !MIXED.matcher(name).find();
        String wanted = readable ? name : "New member";
        String free = wanted;
        for (int n = 2; isTaken(free, others); n++) {
            free = wanted + " (" + n + ")";
        }
        return free;
    }

    private static boolean isTaken(String name, List<Member> others) {
        return others.stream().anyMatch(other -> areAlike(name, other.name()));
    }

    /// Compares twice, because the two cases of one letter can look like different Latin letters.
    private static boolean areAlike(String one, String other) {
        return lookAlike(latin(one), latin(other)) || lookAlike(spelling(one), spelling(other));
    }

    /// Goes letter by letter, because a key would chain `i` to `I` to `l` to `L`, and make Ian the same as Lan.
    private static boolean lookAlike(String one, String other) {
        return one.length() == other.length()
                && IntStream.range(0, one.length())
                        .allMatch(i -> one.regionMatches(true, i, other, i, 1)
                                || (isStroke(one.charAt(i)) && isStroke(other.charAt(i))));
    }

    private static boolean isStroke(char letter) {
        return letter == 'I' || letter == 'l' || letter == '1';
    }

    /// Equal for names that differ in case.
    private static String spelling(String name) {
        return latin(name.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT));
    }

    private static String latin(String name) {
        // Before normalizing, too: that turns some look-alikes into letters that aren't.
        return IGNORED.matcher(replaced(Normalizer.normalize(replaced(name), Normalizer.Form.NFKD)))
                .replaceAll("")
                .replace("rn", "m");
    }

    private static String replaced(String text) {
        return text.codePoints()
                .mapToObj(each -> LATIN.getOrDefault(each, Character.toString(each)))
                .collect(Collectors.joining());
    }

    /// Equal for two ways to write the same name, as a roster and its owner might. Look-alikes differ.
    static String key(String name) {
        return IGNORED.matcher(Normalizer.normalize(name, Normalizer.Form.NFKD))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
    }
}
