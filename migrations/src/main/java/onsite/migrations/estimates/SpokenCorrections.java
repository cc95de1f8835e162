package onsite.migrations.estimates;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import onsite.migrations.estimates.NumberMention.Cue;

/// Removes the numbers that a candidate takes back right away.
final class SpokenCorrections {
    private static final Pattern ADDS_STEP = Pattern.compile("(?i)forgot|also|need|still");

    private SpokenCorrections() {}

    /// Whether it takes something back, unlike `wait, I forgot the peak`.
    static boolean corrects(NumberMention mention) {
        return mention.has(Cue.CORRECTS) && !ADDS_STEP.matcher(mention.before()).find();
    }

    /// Drops the 3 from `times 3, sorry, 5` and from `5x, not 3x`.
    static List<NumberMention> apply(List<NumberMention> mentions) {
        List<NumberMention> kept = new ArrayList<>();
        for (NumberMention mention : mentions) {
            if (!kept.isEmpty() && replaces(mention, kept.getLast())) {
                kept.add(mention.inPlaceOf(kept.removeLast()));
            } else if (!mention.has(Cue.REJECTS)) {
                kept.add(mention);
            }
        }
        return kept;
    }

    private static boolean replaces(NumberMention mention, NumberMention previous) {
        if (!corrects(mention) || mention.has(Cue.REJECTS)) {
            return false;
        }
        boolean isOperand = !previous.operator().isEmpty() || previous.isFactor();
        return isOperand
                && mention.value().hasSameDimension(previous.value())
                && Arithmetic.error(previous.value(), mention.value()) <= 10
                && (mention.operator().isEmpty() || mention.operator().equals(previous.operator()));
    }
}
