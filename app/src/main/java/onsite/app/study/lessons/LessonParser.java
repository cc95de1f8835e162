package onsite.app.study.lessons;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.platform.answers.AnswerLevel;
import onsite.app.platform.drawing.DiagramSequence;
import onsite.app.platform.editor.Editorial;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.registry.Lesson;
import onsite.catalog.snapshot.LoadedContent;
import onsite.catalog.yaml.ErrorSink;
import onsite.catalog.yaml.YamlBinder;
import onsite.exercise.Language;
import onsite.systemdesign.estimates.Quantity;
import onsite.systemdesign.estimates.UnitCalculator;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Node;
import org.jspecify.annotations.Nullable;

/// Splits a lesson into blocks. A block with a mistake is reported, and stays in the prose as it was written.
final class LessonParser {
    private static final Pattern STEP = Pattern.compile("\\s*(\\w+)\\s*=\\s*([^|]+?)\\s*\\|\\s*(.+?)\\s*");
    private static final int WRONG_ANSWERS = 3;

    /// Stands for the later tabs of a [LessonBlock.Code].
    private static final LessonBlock MERGED = new LessonBlock.Prose(Html.NONE);

    private final Lesson lesson;
    private final LoadedContent content;
    private final ErrorSink mistakes;

    /// The results so far, which later calculations can use.
    private final Map<String, Quantity> results = new HashMap<>();

    /// Where the next block starts, at the earliest.
    private int offset;

    private LessonParser(Lesson lesson, LoadedContent content, ErrorSink mistakes) {
        this.lesson = lesson;
        this.content = content;
        this.mistakes = mistakes;
    }

    static List<LessonBlock> parse(Lesson lesson, LoadedContent content, ErrorSink mistakes) {
        var parser = new LessonParser(lesson, content, mistakes);
        String text = lesson.markdown().replaceFirst(".*", "");
        return Markdown.split(text, html -> new LessonBlock.Prose(AnswerLevel.withAnchors(html)), parser::block)
                .stream()
                .filter(block -> !block.equals(MERGED))
                .toList();
    }

    private Optional<LessonBlock> block(FencedCodeBlock code, List<LessonBlock> before) {
        String text = code.getLiteral();
        offset = Math.max(offset, lesson.markdown().indexOf(text, offset));
        int fence = (int) lesson.markdown().substring(0, offset).lines().count();
        offset += text.length();
        ErrorSink inside = (line, sentence) -> mistakes.at(fence + line, sentence);
        try {
            return switch (kind(code)) {
                case "calculate" -> Optional.of(calculation(text, inside));
                case "check" -> quiz(text, inside);
                case "simulate" -> SimulationClaim.read(text, fence, content.root(), Path.of(lesson.file()), inside);
                case "judge" -> JudgeClaim.read(text, fence, lastCode(before), content, inside);
                case "watch" -> WatchedRun.read(text, fence, lastCode(before), content, inside);
                default ->
                    language(code).isPresent()
                            ? Optional.of(language(code.getPrevious()).isPresent() ? MERGED : tabs(code, fence))
                            : DiagramSequence.of(kind(code), text).map(LessonBlock.Drawn::new);
            };
        } catch (IllegalArgumentException e) {
            inside.at(0, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private static String kind(FencedCodeBlock code) {
        return code.getInfo() == null ? "" : code.getInfo().strip();
    }

    private static Optional<Language> language(@Nullable Node node) {
        return node instanceof FencedCodeBlock code ? Language.of(kind(code)) : Optional.empty();
    }

    private static LessonBlock tabs(FencedCodeBlock first, int number) {
        List<Editorial.Solution> each = new ArrayList<>();
        for (Node node = first;
                node instanceof FencedCodeBlock code && language(code).isPresent();
                node = node.getNext()) {
            Language language = language(code).orElseThrow();
            each.add(new Editorial.Solution(
                    language.id(), language.label(), code.getLiteral().strip()));
        }
        return new LessonBlock.Code(new Editorial.Block.Solutions(number, true, each));
    }

    private static List<Editorial.Solution> lastCode(List<LessonBlock> before) {
        return before.reversed().stream()
                .filter(LessonBlock.Code.class::isInstance)
                .findFirst()
                .map(block -> ((LessonBlock.Code) block).tabs().each())
                .orElse(List.of());
    }

    private LessonBlock calculation(String text, ErrorSink inside) {
        List<LessonBlock.Step> steps = new ArrayList<>();
        int line = 0;
        for (String written : text.lines().toList()) {
            line++;
            Matcher step = STEP.matcher(written);
            try {
                if (!step.matches()) {
                    throw new IllegalArgumentException("write name = formula | result");
                }
                Quantity result = UnitCalculator.calculate(step.group(2), results);
                results.put(step.group(1).toLowerCase(Locale.ROOT), result);
                if (!result.toString().equals(step.group(3))) {
                    inside.at(line, "%s is %s, not %s".formatted(step.group(1), result, step.group(3)));
                }
                String formula = step.group(2)
                        .replace(" * ", " × ")
                        .replace(" / ", " ÷ ")
                        .replace(" - ", " − ");
                steps.add(new LessonBlock.Step(step.group(1), formula, result.toString()));
            } catch (IllegalArgumentException e) {
                inside.at(line, String.valueOf(e.getMessage()));
            }
        }
        return new LessonBlock.Calculation(steps);
    }

    private static Optional<LessonBlock> quiz(String text, ErrorSink inside) {
        List<LessonBlock.Question> questions = new YamlBinder(inside)
                .check(LessonBlock.Question.class, (question, at) -> {
                    if (question.wrong().size() != WRONG_ANSWERS
                            || question.choices().stream().distinct().count() <= WRONG_ANSWERS) {
                        at.of(question, "wrong").mistake("list three different answers besides the right one");
                    }
                })
                .readList(text, LessonBlock.Question.class);
        return questions.isEmpty() ? Optional.empty() : Optional.of(new LessonBlock.Quiz(questions));
    }
}
