package onsite.app.platform.drawing;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.text.TextLayout;
import onsite.exercise.KebabCaseEnum;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.Product;
import onsite.systemdesign.drawing.DiagramLayout;
import onsite.systemdesign.drawing.DiagramShapeExtractor.Shape;
import onsite.systemdesign.drawing.PartType;

/// A part, a sticky note or the clients, with the words on it. Its coordinates are relative to its center.
///
/// @param id see [DiagramLayout#CLIENTS]
/// @param text a part's name as people see it, or a note's words
/// @param icon empty for a note
/// @param words the description for screen readers
/// @param busy its utilization in a run
public record CanvasShape(
        String id,
        String text,
        CanvasFigure figure,
        String icon,
        List<Row> rows,
        String words,
        boolean simulated,
        Optional<Double> busy) {
    private static final int ROW_HEIGHT = 16;
    private static final int ROWS_MAX = 40;
    private static final int ICON_SPACE = 22;

    /// The fonts of `whiteboard.css`.
    public enum Font implements KebabCaseEnum {
        NAME(8.8, 18),
        NOTE(6.4, 34),
        DETAIL(6.7, 36),
        WRITING(7.3, 34);

        private final double letterWidth;
        private final int lettersMax;

        Font(double letterWidth, int lettersMax) {
            this.letterWidth = letterWidth;
            this.lettersMax = lettersMax;
        }

        /// An estimate, because only the browser knows the typeface.
        int width(String text) {
            return (int) (letterWidth
                    * text.codePoints()
                            .mapToDouble(letter -> letter >= 0x2E80 ? 1.9 : Character.isUpperCase(letter) ? 1.2 : 1)
                            .sum());
        }

        List<Row> wrap(String text) {
            String breakable = text.replaceAll("(\\S{" + lettersMax + "})(?=\\S)", "$1 ");
            return breakable
                    .lines()
                    .flatMap(line -> TextLayout.wrapped(line, lettersMax).stream())
                    .map(line -> new Row(line, this))
                    .toList();
        }
    }

    /// A line of text.
    public record Row(String text, Font font) {
        int width() {
            return font.width(text) + (font == Font.NAME ? ICON_SPACE : 0);
        }
    }

    public CanvasShape {
        rows = rows.size() <= ROWS_MAX
                ? List.copyOf(rows)
                : Stream.concat(rows.stream().limit(ROWS_MAX), Stream.of(new Row("…", Font.NOTE)))
                        .toList();
    }

    static CanvasShape clients() {
        return new CanvasShape(
                DiagramLayout.CLIENTS,
                "Clients",
                CanvasFigure.PILL,
                "users",
                Font.NAME.wrap("Clients"),
                "Clients",
                true,
                Optional.empty());
    }

    static CanvasShape note(String id, String text) {
        return new CanvasShape(
                id, text, CanvasFigure.STICKY, "", Font.WRITING.wrap(text), "Note: " + text, true, Optional.empty());
    }

    static CanvasShape part(Shape part, Optional<Double> utilization) {
        ComponentKind kind = part.type().kind();
        boolean canFillUp = part.type().hasCapacity() || kind == ComponentKind.POOL;
        Optional<Double> busy = canFillUp ? utilization : Optional.empty();
        Optional<Product> known = part.type().product();
        boolean isInName = known.isPresent() && known.equals(Product.in(part.name()));
        String product = isInName ? "" : known.map(Product::label).orElse(part.setting("product"));
        String summary = joined(", ", product, busy.map(CanvasShape::percent).orElseGet(() -> size(part)));
        String details = joined(
                "\n",
                part.setting("tables"),
                named("shard key", part.setting("shardKey")),
                named("hot key", part.setting("hot")),
                named("topics", part.setting("topics")),
                part.setting("note"));
        List<Row> rows = Stream.of(Font.NAME.wrap(part.label()), Font.NOTE.wrap(summary), Font.DETAIL.wrap(details))
                .flatMap(List::stream)
                .toList();
        String words = joined(", ", part.label(), PartType.label(kind), summary, details);
        return new CanvasShape(
                part.name(),
                part.label(),
                CanvasFigure.of(kind),
                CanvasFigure.icon(kind),
                rows,
                words,
                part.isSimulated(),
                busy);
    }

    private static String size(Shape part) {
        if (!part.isSimulated()) {
            return "not simulated";
        }
        if (part.isManaged()) {
            return "managed";
        }
        return switch (part.type().kind()) {
            case MEMORY -> "in each server";
            case EXTERNAL -> "not ours";
            case SCHEDULER ->
                joined(" ", count(part, "job"), part.has("every") ? "every " + part.setting("every") : "");
            default ->
                joined(
                        ", ",
                        count(part, "machine"),
                        count(part, "server"),
                        count(part, "shard"),
                        count(part, "replica"));
        };
    }

    private static String count(Shape part, String noun) {
        String count = part.setting(noun + "s");
        String grouped = count.matches("\\d{4,9}") ? String.format(Locale.ROOT, "%,d", Integer.parseInt(count)) : count;
        return count.isEmpty() ? "" : grouped + " " + noun + (count.equals("1") ? "" : "s");
    }

    private static String percent(double busy) {
        return busy < 0.005 ? "under 1% busy" : Math.round(100 * busy) + "% busy";
    }

    private static String named(String name, String value) {
        return value.isEmpty() ? "" : name + ": " + value;
    }

    static String joined(String separator, String... texts) {
        return Stream.of(texts).filter(text -> !text.isEmpty()).collect(Collectors.joining(separator));
    }

    public boolean isPart() {
        return figure != CanvasFigure.STICKY && !id.equals(DiagramLayout.CLIENTS);
    }

    public int width() {
        return Math.max(88, rows.stream().mapToInt(Row::width).max().orElse(0)) + 2 * figure.margin();
    }

    public int height() {
        return Math.max(2, rows.size()) * ROW_HEIGHT + 22 + figure.lid();
    }

    public String outline() {
        return figure.outline(width() / 2, height() / 2);
    }

    public String trim() {
        return figure.trim(width() / 2, height() / 2);
    }

    public int left() {
        return figure.margin() - width() / 2;
    }

    public int left(Row row) {
        return left() + (row.font() == Font.NAME ? ICON_SPACE : 0);
    }

    public int baseline(int row) {
        int top = (figure.lid() - rows.size() * ROW_HEIGHT) / 2 - (busy.isPresent() ? 3 : 0);
        boolean isAboveOthers = row < rows.size() - 1 && rows.get(row).font() == Font.NAME;
        return top + row * ROW_HEIGHT + (isAboveOthers ? 11 : 13);
    }

    /// The path of the utilization bar; empty without a run.
    public Optional<String> bar() {
        return busy.map(share ->
                CanvasFigure.path("M", left(), height() / 2 - 10, "h", Math.round(-2 * left() * Math.min(1, share))));
    }

    /// Its CSS classes.
    public String style() {
        return joined(" ", "as-" + figure.id(), simulated ? "" : "unsimulated", busy.orElse(0.0) > 0.97 ? "full" : "");
    }
}
