package onsite.systemdesign.conversation;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import onsite.systemdesign.estimates.Arithmetic;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.estimates.EstimateChoice;
import onsite.systemdesign.estimates.EstimateCompletion;
import onsite.systemdesign.estimates.EstimateReasoning;
import onsite.systemdesign.estimates.Figure;
import onsite.systemdesign.estimates.NumberMention;

/// Connects a short reply to the interviewer's question about an estimate.
final class EstimateFollowUp {
    private static final Pattern NO_COPIES =
            Pattern.compile("(?i)\\b(?:raw|(?:before|without|excluding) (?:the )?(?:replica\\w*|copies))\\b");
    private static final Pattern FIRST = Pattern.compile("(?i)\\bthe (?:first|former)(?: one)?\\W*$");
    private static final Pattern SECOND = Pattern.compile("(?i)\\bthe (?:second|latter)(?: one)?\\W*$");
    private static final Pattern REJECTS = Pattern.compile("(?i)(?:\\bnot|n.t)\\b(?! counting| including)");

    private EstimateFollowUp() {}

    /// The result in the candidate's earlier words that a reply picks, with the steps that led to it.
    static Optional<Figure> picked(String earlier, Estimate estimate, String reply) {
        List<Figure> results =
                new EstimateCompletion(estimate, EstimateReasoning.figures(earlier, estimate.periods())).answers();
        if (REJECTS.matcher(reply).find()) {
            return Optional.empty();
        }
        return byPosition(results, reply)
                .or(() -> byValue(results, estimate, reply))
                .filter(figure -> figure.mistake().isEmpty());
    }

    private static Optional<Figure> byPosition(List<Figure> results, String reply) {
        if (results.size() != 2 || reply.chars().anyMatch(Character::isDigit)) {
            return Optional.empty();
        }
        boolean secondHasCopies = EstimateChoice.COPIES
                        .matcher(results.getLast().mention().clause())
                        .find()
                && results.getLast().value().value()
                        > results.getFirst().value().value();
        if (FIRST.matcher(reply).find()
                || (secondHasCopies && NO_COPIES.matcher(reply).find())) {
            return Optional.of(results.getFirst());
        }
        return SECOND.matcher(reply).find() ? Optional.of(results.getLast()) : Optional.empty();
    }

    private static Optional<Figure> byValue(List<Figure> results, Estimate estimate, String reply) {
        List<NumberMention> numbers = NumberMention.in(reply).stream()
                .filter(each -> !onlyDescribes(each))
                .toList();
        if (numbers.size() != 1) {
            return Optional.empty();
        }
        String said = estimate.words(numbers.getFirst().value());
        return results.stream()
                .filter(each -> estimate.words(each.value()).equals(said))
                .findFirst();
    }

    /// Such as the last number in `660 TB with 3 copies`, or in `220 TB for 5 years`.
    private static boolean onlyDescribes(NumberMention mention) {
        boolean countsCopies = mention.value().isNumber()
                && mention.hasNoun()
                && EstimateChoice.COPIES.matcher(mention.after()).find();
        return !mention.operator().contains("×") && (countsCopies || Arithmetic.isDuration(mention.value()));
    }
}
