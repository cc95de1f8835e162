package onsite.app.platform.files;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Finds a page's paragraphs by position alone, because a PDF may draw its words in any order. Words form lines, lines
/// form paragraphs, and those are read column by column. Positions are in points from the top left.
final class PdfLayout {

    /// Word's bullets are letters of symbol fonts, or in the private use area.
    private static final Pattern BULLET = Pattern.compile("[-*•◦·∙⋅–—‣⁃›»>→∗⋄§Øo\\p{So}\\p{Co}\\p{Cc}]");

    // In multiples of the font size.
    private static final double WORD_GAP_MAX = 1.1;
    private static final double BULLET_GAP_MAX = 4;
    private static final double LINE_STEP_MAX = 2.1;
    private static final double ALIGNED = 0.4;

    /// The share of a page's text that each column has at least.
    private static final double COLUMN_SHARE_MIN = 0.08;

    /// The share that may span both columns, such as a name and a summary.
    private static final double SPANNING_SHARE_MAX = 0.35;

    record Word(String text, double left, double right, double baseline, double size, String font) {}

    /// One column's part of a line.
    private record Line(List<Word> words) {

        boolean hasBullet() {
            return BULLET.matcher(words.getFirst().text()).matches();
        }

        /// The first word after any bullet.
        Word first() {
            return words.get(hasBullet() && words.size() > 1 ? 1 : 0);
        }

        Word last() {
            return words.getLast();
        }

        double left() {
            return words.getFirst().left();
        }

        boolean isFollowedBy(Word word) {
            double size = Math.max(word.size(), last().size());
            double gapMax = hasBullet() && words.size() == 1 ? BULLET_GAP_MAX : WORD_GAP_MAX;
            return Math.abs(word.baseline() - last().baseline()) < size / 2
                    && word.left() - last().right() < gapMax * Math.min(word.size(), last().size());
        }

        String text() {
            String text =
                    words.stream().skip(hasBullet() ? 1 : 0).map(Word::text).collect(Collectors.joining(" "));
            return hasBullet() ? "• " + text : text;
        }
    }

    private record Paragraph(List<Line> lines) {

        double left() {
            return lines.stream().mapToDouble(Line::left).min().orElseThrow();
        }

        double right() {
            return lines.stream().mapToDouble(line -> line.last().right()).max().orElseThrow();
        }

        int words() {
            return lines.stream().mapToInt(line -> line.words().size()).sum();
        }

        String text() {
            return lines.stream()
                    .map(Line::text)
                    .collect(Collectors.joining("\n"))
                    .replace("\u00ad\n", "")
                    .replaceAll("(?<=\\w-)\n", "")
                    .replace('\n', ' ');
        }
    }

    private PdfLayout() {}

    /// In reading order. A bullet starts with `•`.
    static List<String> paragraphs(List<Word> words) {
        List<Line> lines = lines(words);
        List<Paragraph> paragraphs = new ArrayList<>();
        for (Line line : lines) {
            Optional<Paragraph> above = paragraphs.stream()
                    .filter(each -> each.left() < line.last().right() && line.left() < each.right())
                    .max(Comparator.comparingDouble(
                            each -> each.lines().getLast().first().baseline()));
            if (above.isPresent() && continues(above.get(), line, lines)) {
                above.get().lines().add(line);
            } else {
                paragraphs.add(new Paragraph(new ArrayList<>(List.of(line))));
            }
        }
        return byColumn(paragraphs).stream().map(Paragraph::text).toList();
    }

    /// From top to bottom.
    private static List<Line> lines(List<Word> words) {
        List<Line> lines = new ArrayList<>();
        for (Word word :
                words.stream().sorted(Comparator.comparingDouble(Word::left)).toList()) {
            lines.reversed().stream()
                    .filter(line -> line.isFollowedBy(word))
                    .findFirst()
                    .ifPresentOrElse(
                            line -> line.words().add(word), () -> lines.add(new Line(new ArrayList<>(List.of(word)))));
        }
        lines.sort(Comparator.comparingLong(line -> Math.round(line.first().baseline())));
        return lines;
    }

    private static boolean continues(Paragraph paragraph, Line line, List<Line> page) {
        Line head = paragraph.lines().getFirst();
        Line previous = paragraph.lines().getLast();
        Word next = line.first();
        double size = previous.last().size();
        if (line.hasBullet()
                || next.baseline() - previous.first().baseline() > LINE_STEP_MAX * size
                || Math.abs(next.size() - size) > size / 8) {
            return false;
        }
        boolean isUnderText = isAligned(head.first().left(), line);
        if (head.hasBullet() && isUnderText) {
            return true;
        }
        if (!isUnderText && !isAligned(head.left(), line) && !isAligned(previous.left(), line)) {
            return false;
        }
        // Without a hanging indent, only a line that ran out of room goes on.
        if (previous.words().size() < 3 || !isFull(previous, next, page)) {
            return false;
        }
        return Character.isLowerCase(next.text().charAt(0))
                || (next.font().equals(previous.last().font())
                        && !previous.last().text().matches(".*([.!?]|\\d{4}|Present)"));
    }

    private static boolean isAligned(double left, Line line) {
        return Math.abs(line.left() - left) < ALIGNED * line.first().size();
    }

    /// Whether the next word wouldn't have fit, judging by the widest line nearby that starts at the same place.
    private static boolean isFull(Line line, Word next, List<Line> page) {
        double margin = page.stream()
                .filter(other -> isAligned(other.left(), line))
                .filter(other -> Math.abs(other.first().baseline() - next.baseline()) < 6 * next.size())
                .mapToDouble(other -> other.last().right())
                .max()
                .orElseThrow();
        return line.last().right() + next.size() + next.right() - next.left() > margin;
    }

    /// Paragraphs that span both columns divide the page into bands, which are read left first.
    private static List<Paragraph> byColumn(List<Paragraph> page) {
        double total = words(page, _ -> true);
        Optional<Double> gutter = page.stream()
                .map(paragraph -> paragraph.left() - 1)
                .distinct()
                .filter(x -> words(page, each -> each.right() <= x) >= COLUMN_SHARE_MIN * total)
                .filter(x -> words(page, each -> each.left() > x) >= COLUMN_SHARE_MIN * total)
                .filter(x -> words(page, each -> spans(each, x)) <= SPANNING_SHARE_MAX * total)
                .min(Comparator.comparingInt(x -> words(page, each -> spans(each, x))));
        if (gutter.isEmpty()) {
            return page;
        }
        List<Paragraph> ordered = new ArrayList<>();
        List<Paragraph> right = new ArrayList<>();
        for (Paragraph paragraph : page) {
            if (spans(paragraph, gutter.get())) {
                ordered.addAll(right);
                right.clear();
            }
            (paragraph.left() > gutter.get() ? right : ordered).add(paragraph);
        }
        ordered.addAll(right);
        return ordered;
    }

    private static boolean spans(Paragraph paragraph, double x) {
        return paragraph.left() <= x && x < paragraph.right();
    }

    private static int words(List<Paragraph> page, Predicate<Paragraph> counts) {
        return page.stream().filter(counts).mapToInt(Paragraph::words).sum();
    }
}
