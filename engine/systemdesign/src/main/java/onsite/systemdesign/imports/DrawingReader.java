package onsite.systemdesign.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Recognizes the format of a drawing by its content, and parses it.
public final class DrawingReader {
    /// The limit on a draw.io file.
    public static final int DRAWIO_MEGABYTES_MAX = DrawioFile.BYTES_MAX / 1_000_000;

    private static final String SUPPORTED = "Use a draw.io or Excalidraw drawing, or a Mermaid flowchart.";
    private static final Pattern FENCE = Pattern.compile("\\s*(?:```|~~~).*");
    private static final Pattern FLOWCHART =
            Pattern.compile("(?:flowchart(?:-elk)?|graph)(?:[ \\t]+(?:TD|TB|BT|LR|RL))?[ \\t]*(?:[;\\n]|%%|$)");
    private static final Pattern INLINE_FLOWCHART = Pattern.compile("(?:flowchart|graph)[ \\t]+(?:TD|TB|BT|LR|RL)\\s");
    private static final Pattern PREAMBLE =
            Pattern.compile("(?s)\\s*+(?:---\\s*\\n.*?\\n\\s*---|%%\\{.*?}%%|%%[^\\n]*+)");
    private static final Pattern EXCALIDRAW = Pattern.compile("\"type\"\\s*:\\s*\"excalidraw(?:/clipboard)?\"");
    private static final List<OtherFormat> OTHERS = List.of(
            new OtherFormat("a sequence diagram", "sequenceDiagram|zenuml"),
            new OtherFormat("a class diagram", "classDiagram"),
            new OtherFormat("a state diagram", "stateDiagram"),
            new OtherFormat("an entity relationship diagram", "erDiagram"),
            new OtherFormat("a C4 diagram", "C4(?:Context|Container|Component|Dynamic|Deployment)"),
            new OtherFormat(
                    "this kind of Mermaid diagram",
                    "(?:architecture-beta|block-beta|gantt|gitGraph|journey|mindmap|pie|timeline)\\s"),
            new OtherFormat("a PlantUML diagram", "@startuml"),
            new OtherFormat("a Graphviz graph", "(?:strict )?(?:di)?graph\\b[^\\n{]{0,80}\\{"),
            new OtherFormat("an Excalidraw library", "\\{\\s*\"type\"\\s*:\\s*\"excalidrawlib\""),
            new OtherFormat("a compressed Obsidian drawing", "N4KAk"),
            new OtherFormat(
                    "an image",
                    "(?:<\\?xml[^>]*>\\s*)?(?:<!--[^>]*>\\s*)?(?:<!DOCTYPE )?<?svg\\s|.PNG|GIF8|.{6}(?:JFIF|Exif)"));

    private record OtherFormat(String name, Pattern start) {
        OtherFormat(String name, String start) {
            this(name, Pattern.compile(start));
        }
    }

    private DrawingReader() {}

    /// Whether the text is some tool's drawing, even one that [#read] refuses.
    public static boolean isDrawing(String text) {
        return candidates(text).stream()
                .anyMatch(each -> isSupported(each) || otherFormat(each).isPresent());
    }

    /// Whether the whole text is a draw.io file, and so can't be a design in YAML.
    public static boolean isDrawio(String text) {
        return DrawioFile.matches(text);
    }

    /// Reads the text, or the first supported drawing in its Markdown fences.
    ///
    /// @throws IllegalArgumentException with a sentence that names what can't be read
    public static ImportedDrawing read(String text) {
        List<String> candidates = candidates(text);
        List<String> supported =
                candidates.stream().filter(DrawingReader::isSupported).toList();
        List<String> others =
                candidates.stream().flatMap(each -> otherFormat(each).stream()).toList();
        if (supported.isEmpty()) {
            throw new IllegalArgumentException(
                    others.isEmpty()
                            ? "Onsite found no drawing in this text. " + SUPPORTED
                            : "Onsite can't read " + others.getFirst() + ". " + SUPPORTED);
        }
        return parse(supported.getFirst())
                .withSkipped(ImportedDrawing.counted(supported.size() - 1, "a second drawing", "more drawings"))
                .withSkipped(others.stream().distinct().toList());
    }

    private static ImportedDrawing parse(String text) {
        if (isDrawio(text)) {
            return DrawioParser.parse(text);
        }
        return isExcalidraw(text) ? ExcalidrawParser.parse(text) : MermaidParser.parse(text);
    }

    /// The text, or else its pieces between fences. A paste may have only one of a block's two fences.
    private static List<String> candidates(String text) {
        if (isDrawio(text)) {
            return List.of(text);
        }
        List<String> pieces = new ArrayList<>();
        var piece = new StringBuilder();
        for (String line : text.replace("\ufeff", "").lines().toList()) {
            if (FENCE.matcher(line).matches()) {
                pieces.add(piece.toString());
                piece.setLength(0);
            } else {
                piece.append(line).append('\n');
            }
        }
        pieces.add(piece.toString());
        return pieces.stream().map(DrawingReader::withoutPreamble).toList();
    }

    /// Mermaid allows front matter, directives and comments before the diagram's type.
    private static String withoutPreamble(String text) {
        Matcher preamble = PREAMBLE.matcher(text);
        int start = 0;
        while (preamble.region(start, text.length()).lookingAt()) {
            start = preamble.end();
        }
        return text.substring(start).strip();
    }

    private static boolean isSupported(String text) {
        return isDrawio(text)
                || isExcalidraw(text)
                || FLOWCHART.matcher(text).lookingAt()
                || INLINE_FLOWCHART.matcher(text).lookingAt();
    }

    private static boolean isExcalidraw(String text) {
        return text.startsWith("{") && EXCALIDRAW.matcher(text).find();
    }

    private static Optional<String> otherFormat(String text) {
        if (isDrawio(text)) {
            return Optional.empty();
        }
        return OTHERS.stream()
                .filter(format -> format.start().matcher(text).lookingAt())
                .map(OtherFormat::name)
                .findFirst();
    }
}
