package onsite.app.platform.report;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TerminalColors;
import onsite.app.platform.text.TextLayout;
import onsite.codebase.diff.CodeDiff;
import onsite.exercise.JudgeResult;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Submission;

/// Lays out the result of one submission for the terminal. Every method but [#line] sanitizes its text.
public final class TerminalWriter {
    private static final int LABEL = 12;
    private static final int MESSAGES_MAX = 5;
    private static final int PLACE_MAX = 40;
    private static final int VERBATIM_LINES_MAX = 30;

    private final Submission submission;
    private final TerminalColors paint;
    private final List<String> lines = new ArrayList<>();

    public TerminalWriter(Submission submission, TerminalColors paint) {
        this.submission = submission;
        this.paint = paint;
    }

    public TerminalColors paint() {
        return paint;
    }

    public List<String> lines() {
        return List.copyOf(lines);
    }

    public void line(String line) {
        lines.add(line);
    }

    /// Adds an empty line, unless the last one is empty.
    public void gap() {
        if (!lines.isEmpty() && !lines.getLast().isEmpty()) {
            lines.add("");
        }
    }

    public void paragraph(String text) {
        paragraph(text, line -> line);
    }

    /// Adds a gap and the wrapped text, with its own line breaks. Skips empty text.
    public void paragraph(String text, UnaryOperator<String> color) {
        if (!text.isEmpty()) {
            gap();
            text.lines().forEach(line -> wrap("  ", line, color));
        }
    }

    /// @param margin the prefix of the first line
    public void wrap(String margin, String text, UnaryOperator<String> color) {
        String before = margin;
        for (String line : TextLayout.wrapped(text, Terminal.WIDTH - margin.length())) {
            lines.add(before + color.apply(line));
            before = " ".repeat(margin.length());
        }
    }

    /// Adds a labeled section unless it's empty. Elides the middle of a long one, keeping mostly the end, where a
    /// test fails.
    public void section(String label, String value, int linesMax) {
        var all = new ArrayList<String>();
        for (String line : value.lines().toList()) {
            String indent = " "
                    .repeat(Math.min(LABEL, line.length() - line.stripLeading().length()));
            TextLayout.wrapped(line.strip(), Terminal.WIDTH - LABEL - indent.length())
                    .forEach(part -> all.add(indent + part));
        }
        if (all.size() > linesMax) {
            List<String> middle = all.subList(linesMax / 5, all.size() - linesMax * 4 / 5 + 1);
            String gap = paint.faint("… " + middle.size() + " more lines");
            middle.clear();
            middle.add(gap);
        }
        String margin = paint.faint("  " + TextLayout.padded(label, LABEL - 2));
        for (String line : all) {
            lines.add(margin + line);
            margin = " ".repeat(LABEL);
        }
    }

    public void section(String label, String value) {
        section(label, value, Integer.MAX_VALUE);
    }

    /// Adds the first lines of a text, without wrapping them.
    public void verbatim(String text) {
        text.lines().limit(VERBATIM_LINES_MAX).forEach(line -> lines.add("    " + DisplaySanitizer.of(line)));
        if (text.lines().count() > VERBATIM_LINES_MAX) {
            lines.add("    …");
        }
    }

    public void diff(CodeDiff diff) {
        verbatim(diff.rows().stream().map(row -> row.sign() + " " + row.text()).collect(Collectors.joining("\n")));
    }

    /// Adds the first few messages, each with its line of source code.
    ///
    /// @param linesMax of each message
    public void messages(List<CompilerMessage> messages, int linesMax) {
        messages.stream().limit(MESSAGES_MAX).forEach(message -> message(message, linesMax));
        if (messages.size() > MESSAGES_MAX) {
            paragraph("and " + (messages.size() - MESSAGES_MAX) + " more");
        }
    }

    void remark(ReportBlock.Remark remark) {
        String text = remark.title() + "\n" + remark.text();
        sentence(new CompilerMessage(remark.file(), remark.line(), 0, false, text), Integer.MAX_VALUE);
        if (remark.quote().isEmpty()) {
            source(remark.file(), remark.line(), 0);
        }
        remark.quote().lines().forEach(line -> lines.add("  " + TextLayout.cut(line, Terminal.WIDTH - 2)));
    }

    void message(CompilerMessage message, int linesMax) {
        sentence(message, linesMax);
        source(message.file(), message.line(), message.column());
    }

    private void sentence(CompilerMessage message, int linesMax) {
        gap();
        // An error about the whole submission, such as a missing class, has no line.
        String place =
                message.line() < 1 ? "" : TextLayout.cut(message.file() + ":" + message.line(), PLACE_MAX) + "  ";
        List<String> sentence = message.message()
                .lines()
                .limit(linesMax)
                .flatMap(line -> TextLayout.wrapped(line, Terminal.WIDTH - 2 - place.length()).stream())
                .toList();
        lines.add("  " + paint.strong(place) + (sentence.isEmpty() ? "" : sentence.getFirst()));
        sentence.stream().skip(1).forEach(line -> lines.add(" ".repeat(place.length() + 2) + line));
    }

    /// Quotes a line of the submission, if it exists.
    ///
    /// @param column 1-based, or 0 to point at none
    public void source(String file, int line, int column) {
        if (line < 1) {
            return;
        }
        String text = submission.files().get(file);
        if (text == null && submission.files().size() == 1) {
            text = submission.files().get(submission.files().firstKey());
        }
        Optional<String> source =
                Optional.ofNullable(text).flatMap(t -> t.lines().skip(line - 1L).findFirst());
        if (source.isEmpty()) {
            return;
        }
        String gutter = TextLayout.right(String.valueOf(line), 6) + " | ";
        int room = Terminal.WIDTH - gutter.length();
        lines.add(paint.faint(gutter) + TextLayout.cut(source.get(), room));
        if (column >= 1 && column <= Math.min(room, source.get().length() + 1)) {
            lines.add(paint.faint("       | ") + " ".repeat(column - 1) + paint.bad("^"));
        }
    }

    void footer(Judgement judgement) {
        Duration run = judgement.timings().run();
        String took = run.isZero() ? "" : "Ran for " + duration(run) + " · ";
        judgement.fallback().ifPresent(this::paragraph);
        gap();
        lines.add(circumstances(judgement, took + submission.exercise().text(), paint));
    }

    /// The footer: exercise, language, compile time, and whether it ran without a sandbox.
    public static String circumstances(JudgeResult judgement, String exercise, TerminalColors paint) {
        var compile = judgement.timings().compile();
        String words = exercise + " in " + judgement.language().label()
                + (compile.isZero() ? "" : " · compiled in " + duration(compile))
                + (judgement.sandbox().startsWith("none") ? " · without a sandbox" : "");
        return "  " + paint.faint(TextLayout.cut(words, Terminal.WIDTH - 2));
    }

    /// Such as `0.4 ms`, `12 ms` or `1.24 s`.
    public static String duration(Duration duration) {
        double millis = duration.toNanos() / 1e6;
        if (millis < 9.95) {
            return String.format(Locale.ROOT, "%.1f ms", millis);
        }
        return millis < 999.5
                ? String.format(Locale.ROOT, "%.0f ms", millis)
                : String.format(Locale.ROOT, "%.2f s", millis / 1e3);
    }
}
