package onsite.migrations.estimates;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.systemdesign.estimates.Estimate;

/// Reads the label of an estimate.
final class EstimateLabels {
    /// Words of a label that don't tell estimates apart.
    private static final Pattern FILLER = Pattern.compile(".{0,2}|peak|for|the|that|all|and|are|per|one|out|day|year");

    private EstimateLabels() {}

    /// The durations in its label, such as the 7 years of "Storage for 7 years".
    static List<Figure> periods(Estimate estimate) {
        return NumberMention.in(estimate.label().replaceFirst("\\b[Aa] (?=year|month|week|day)", "1 ")).stream()
                .map(Figure::stated)
                .filter(each -> Arithmetic.isDuration(each.value()))
                .toList();
    }

    /// How many words of its label or id occur in a text.
    static long timesNamedIn(Estimate estimate, String text) {
        Set<String> said = stems(text);
        return stems(estimate.label() + " " + estimate.id() + (estimate.load() ? " total overall load" : "")).stream()
                .filter(said::contains)
                .count();
    }

    private static Set<String> stems(String text) {
        return Stream.of(text.toLowerCase(Locale.ROOT).split("[^a-z]+"))
                .map(word -> word.replaceFirst("s$", ""))
                .filter(word -> !FILLER.matcher(word).matches())
                .collect(Collectors.toSet());
    }
}
