package onsite.migrations.estimates;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.systemdesign.estimates.Quantity;

/// A number that the candidate stated or calculated. Two equal numbers in a text are different figures.
public final class Figure {
    private final String text;
    private final Quantity value;
    private final NumberMention mention;
    private final String label;
    private final boolean stated;

    private List<String> steps = List.of();
    private List<Figure> sources = List.of();
    private String mistake = "";

    private Figure(String text, Quantity value, NumberMention mention, String label, boolean stated) {
        this.text = text;
        this.value = value;
        this.mention = mention;
        this.label = label;
        this.stated = stated;
    }

    static Figure stated(NumberMention mention) {
        return stated(mention, mention.label());
    }

    static Figure stated(NumberMention mention, String label) {
        return new Figure(mention.text(), mention.value(), mention, label, true);
    }

    /// @param mention where the calculation begins
    static Figure calculated(String expression, List<Figure> inputs, NumberMention mention, String label) {
        Quantity value = Arithmetic.evaluate(expression);
        return new Figure(Arithmetic.format(value), value, mention, label, false)
                .deriveFrom(inputs, List.of(expression));
    }

    /// Records how it follows from other figures, and inherits their mistakes.
    Figure deriveFrom(List<Figure> inputs, List<String> lines) {
        List<String> all = new ArrayList<>(
                inputs.stream().flatMap(each -> each.steps.stream()).distinct().toList());
        for (String line : lines) {
            all.removeIf(earlier -> line.equals(earlier) || line.startsWith(earlier + " = "));
            all.add(line);
        }
        steps = List.copyOf(all);
        sources = Stream.concat(inputs.stream(), inputs.stream().flatMap(each -> each.sources.stream()))
                .distinct()
                .toList();
        mistake = inputs.stream()
                .map(Figure::mistake)
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse("");
        return this;
    }

    /// Records that it repeats, rounds or converts another figure.
    Figure repeat(Figure source) {
        boolean isSame = source.stated && source.value.equals(value);
        return deriveFrom(List.of(source), isSame ? List.of() : Arithmetic.equation(source.expression(), text));
    }

    Figure objectTo(String sentence) {
        mistake = sentence;
        return this;
    }

    public String text() {
        return text;
    }

    public Quantity value() {
        return value;
    }

    public NumberMention mention() {
        return mention;
    }

    /// The words that may say what it counts.
    public String label() {
        return label;
    }

    /// A sentence about a wrong step that leads to it; may be empty.
    public String mistake() {
        return mistake;
    }

    /// Every figure that went into it, the direct inputs first.
    List<Figure> sources() {
        return sources;
    }

    boolean isStated() {
        return stated;
    }

    public boolean isCalculated() {
        return !steps.isEmpty();
    }

    boolean isFactor() {
        return stated && mention.isFactor();
    }

    boolean says(Pattern words) {
        return words.matcher(label).find();
    }

    boolean comesAfter(Figure other) {
        return mention.position() > other.mention.position();
    }

    public boolean feedsAny(List<Figure> figures) {
        return figures.stream().anyMatch(each -> each.sources.contains(this));
    }

    /// The number as it was stated, or else the formula for it.
    String expression() {
        return stated ? text : steps.getLast();
    }

    /// The lines that lead to it, as [CalculationStep] reads them.
    public String calculation() {
        return isCalculated() ? String.join("\n", steps) : text;
    }
}
