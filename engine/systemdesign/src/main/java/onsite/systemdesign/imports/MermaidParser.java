package onsite.systemdesign.imports;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.systemdesign.imports.ImportedDrawing.Box;
import onsite.systemdesign.imports.ImportedDrawing.Flow;
import onsite.systemdesign.imports.ImportedDrawing.Group;
import onsite.systemdesign.imports.ImportedDrawing.Link;
import onsite.systemdesign.imports.ImportedDrawing.Note;

/// A recursive descent parser for [Mermaid flowcharts](https://mermaid.js.org/syntax/flowchart.html). It ignores
/// styles. A line that it can't read becomes a note, and the rest still counts.
final class MermaidParser {
    private static final int LENGTH_MAX = 100_000;
    private static final Pattern HEADER = Pattern.compile("[\\w-]+(?:[ \\t]+(TD|TB|BT|LR|RL))?");
    private static final Pattern BLANK = Pattern.compile("[\\s\\h;]*+");
    private static final Pattern SPACE = Pattern.compile("\\h*+");
    private static final Pattern LINE = Pattern.compile("[^\\n]*+");
    private static final Pattern STATEMENT_END = Pattern.compile("[;\\n]|%%[^\\n]*+|\\z");
    private static final Pattern IGNORED = Pattern.compile("%%[^\\n]*+|accDescr\\s*\\{[^}]*+}|acc(?:Title|Descr)\\h*:.*"
            + "|(?:style|classDef|class|linkStyle|click|direction)\\h+(?=\\w)[^\\n;]*+");
    private static final Pattern SUBGRAPH = Pattern.compile("subgraph\\b\\h*([^\\n;]*+)");
    private static final Pattern TITLED = Pattern.compile("([^\\[\"]*?)\\h*\\[(.*)].*");
    private static final Pattern END = Pattern.compile("end(?=\\h*(?:[;\\n]|%%|\\z))");
    private static final Pattern ID = Pattern.compile("[\\p{L}\\p{N}_]++(?:[-./:][\\p{L}\\p{N}_]++){0,20}");
    private static final Pattern CLASS = Pattern.compile(":::\\w++(?:-\\w++){0,20}");
    private static final Pattern AND = Pattern.compile("&");
    private static final Pattern PROPERTIES = Pattern.compile("@\\{((?:\"[^\"]*+\"|[^\"}]++){0,40})}");
    private static final Pattern LABEL_PROPERTY = Pattern.compile("\\blabel\\s*:\\s*(\"[^\"]*+\"|[^,\\n]*+)");
    private static final Pattern CYLINDER_PROPERTY =
            Pattern.compile("\\bshape\\s*:\\s*\"?(?:cyl|cylinder|db|database|disk|lin-cyl)\\b");
    private static final Pattern LINK_ID = Pattern.compile("(\\w++)@(?=[-=<~.])");
    private static final Pattern LINK = Pattern.compile(
            "([<ox]?)(?:(?:-{2,}+|={2,}+)(>|[ox](?!\\w))|(?:-{3,}+|={3,}+|~{3,}+)|-?\\.++-(>|[ox](?!\\w))?)");
    private static final Pattern LINK_AROUND_LABEL = Pattern.compile(
            "([<ox]?)(?:--|==|-\\.)\\h*(\"[^\"]*+\"|[^\\n]{1,300}?)\\h*(?:--+(?=[->ox])|==+(?=[=>ox])|\\.+-)([-=>]|[ox](?!\\w))?");
    private static final Pattern PIPED_LABEL = Pattern.compile("\\|(\\h*\"[^\"]*+\"\\h*|[^|\\n]*+)\\|");
    private static final String CYLINDER = "[(";

    /// Longer openings come first.
    private static final List<Brackets> SHAPES = List.of(
            new Brackets("(((", "\\)\\)\\)"),
            new Brackets("((", "\\)\\)"),
            new Brackets("([", "]\\)"),
            new Brackets("[[", "]]"),
            new Brackets(CYLINDER, "\\)]"),
            new Brackets("[/", "[/\\\\]]"),
            new Brackets("[\\", "[/\\\\]]"),
            new Brackets("{{", "}}"),
            new Brackets("[", "]"),
            new Brackets("(", "\\)"),
            new Brackets("{", "}"),
            new Brackets(">", "]"));

    private record Brackets(String opening, Pattern withText) {
        Brackets(String opening, String closing) {
            // Text without quotes may span lines, but then it has no brackets, so that a missing one spoils one line.
            this(
                    opening,
                    Pattern.compile(Pattern.quote(opening)
                            + "\\h*(\"[^\"]*+\"|[^\\[\\n]{0,500}?|[^\\[\\](){}>]{0,500}?)\\h*" + closing));
        }
    }

    /// @param ids everything that's mentioned in it
    private record Subgraph(String id, String title, Set<String> ids) {}

    private record Connector(String label, boolean isTwoWay, boolean isVisible) {}

    private final String text;
    private final Map<String, Box> boxes = new LinkedHashMap<>();
    private final List<Link> links = new ArrayList<>();
    private final Set<String> linkIds = new LinkedHashSet<>();
    private final List<Subgraph> subgraphs = new ArrayList<>();
    private final Deque<Subgraph> open = new ArrayDeque<>();
    private final List<String> unread = new ArrayList<>();
    private int at;

    private MermaidParser(String text) {
        this.text = text;
    }

    /// @param text starts with `flowchart` or `graph`
    static ImportedDrawing parse(String text) {
        if (text.length() > LENGTH_MAX) {
            throw ImportedDrawing.tooLarge();
        }
        var parser = new MermaidParser(text);
        Flow flow = switch (parser.take(HEADER).map(header -> header.group(1)).orElse("")) {
            case "LR" -> Flow.RIGHT;
            case "RL" -> Flow.LEFT;
            case "BT" -> Flow.UP;
            default -> Flow.DOWN;
        };
        parser.take(BLANK);
        while (parser.at < text.length()) {
            parser.statement();
            parser.take(BLANK);
        }
        return parser.drawing(flow);
    }

    private void statement() {
        if (take(IGNORED).isPresent()) {
            return;
        }
        if (take(END).isPresent()) {
            open.poll();
            return;
        }
        Optional<MatchResult> subgraph = take(SUBGRAPH);
        if (subgraph.isPresent()) {
            openSubgraph(subgraph.get().group(1).strip());
            return;
        }
        int start = at;
        List<Box> mentioned = new ArrayList<>();
        List<Link> found = new ArrayList<>();
        if (chain(mentioned, found)) {
            mentioned.forEach(this::add);
            links.addAll(found);
        } else {
            at = start;
            unread.add(take(LINE).orElseThrow().group());
        }
        if (boxes.size() + links.size() + subgraphs.size() > 2 * ImportedDrawing.SIZE_MAX) {
            throw ImportedDrawing.tooLarge();
        }
    }

    private void openSubgraph(String heading) {
        Matcher titled = TITLED.matcher(heading);
        Subgraph subgraph = titled.matches()
                ? new Subgraph(titled.group(1), MermaidLabel.plain(titled.group(2)), new LinkedHashSet<>())
                : new Subgraph(heading, MermaidLabel.plain(heading), new LinkedHashSet<>());
        subgraphs.add(subgraph);
        open.push(subgraph);
    }

    /// Reads a statement such as `a & b --> c -- label --> d`, and returns whether it was one.
    private boolean chain(List<Box> mentioned, List<Link> found) {
        List<Box> sources = nodes();
        while (!sources.isEmpty()) {
            mentioned.addAll(sources);
            Optional<Connector> connector = connector();
            if (connector.isEmpty()) {
                return take(STATEMENT_END).isPresent();
            }
            List<Box> targets = nodes();
            if (found.size() + sources.size() * targets.size() > ImportedDrawing.SIZE_MAX) {
                throw ImportedDrawing.tooLarge();
            }
            if (connector.get().isVisible()) {
                for (Box from : sources) {
                    for (Box to : targets) {
                        found.add(new Link(
                                from.id(),
                                to.id(),
                                connector.get().label(),
                                connector.get().isTwoWay()));
                    }
                }
            }
            sources = targets;
        }
        return false;
    }

    /// The nodes of `a & b`; none if one is missing.
    private List<Box> nodes() {
        List<Box> nodes = new ArrayList<>();
        do {
            Optional<MatchResult> id = take(ID);
            if (id.isEmpty()) {
                return List.of();
            }
            take(CLASS);
            nodes.add(node(id.get().group()));
            take(CLASS);
        } while (take(AND).isPresent());
        return List.copyOf(nodes);
    }

    /// Its text is empty if this is only a reference.
    private Box node(String id) {
        Optional<MatchResult> properties = take(PROPERTIES);
        if (properties.isPresent()) {
            String all = properties.get().group(1);
            Matcher label = LABEL_PROPERTY.matcher(all);
            String words = label.find() ? MermaidLabel.plain(label.group(1)) : "";
            return new Box(id, words, CYLINDER_PROPERTY.matcher(all).find(), Optional.empty());
        }
        for (Brackets shape : SHAPES) {
            Optional<MatchResult> label = take(shape.withText());
            if (label.isPresent()) {
                String words = MermaidLabel.plain(label.get().group(1));
                return new Box(id, words, shape.opening().equals(CYLINDER), Optional.empty());
            }
        }
        return new Box(id, "", false, Optional.empty());
    }

    private Optional<Connector> connector() {
        take(LINK_ID).ifPresent(id -> linkIds.add(id.group(1)));
        Optional<MatchResult> link = take(LINK);
        if (link.isEmpty()) {
            return take(LINK_AROUND_LABEL)
                    .map(it -> new Connector(MermaidLabel.plain(it.group(2)), isTwoWay(it), true));
        }
        String label =
                take(PIPED_LABEL).map(it -> MermaidLabel.plain(it.group(1))).orElse("");
        return link.map(it -> new Connector(label, isTwoWay(it), !it.group().contains("~")));
    }

    /// A dot or a cross at the tail of an arrow isn't a second head.
    private static boolean isTwoWay(MatchResult link) {
        return link.group(1).equals("<")
                || (!link.group(1).isEmpty() && !link.group().endsWith(">"));
    }

    /// Skips spaces, and consumes the pattern if it comes next.
    private Optional<MatchResult> take(Pattern pattern) {
        Matcher matcher = SPACE.matcher(text).region(at, text.length());
        int start = matcher.lookingAt() ? matcher.end() : at;
        if (!matcher.usePattern(pattern).region(start, text.length()).lookingAt()) {
            return Optional.empty();
        }
        at = matcher.end();
        return Optional.of(matcher.toMatchResult());
    }

    private void add(Box box) {
        if (linkIds.contains(box.id())) {
            return;
        }
        boxes.merge(box.id(), box, (old, _) -> box.text().isEmpty() && !box.isCylinder() ? old : box);
        // A node belongs to the first subgraph that mentions it, and to those around that one.
        if (subgraphs.stream()
                .noneMatch(each -> !open.contains(each) && each.ids().contains(box.id()))) {
            open.forEach(each -> each.ids().add(box.id()));
        }
    }

    private ImportedDrawing drawing(Flow flow) {
        List<String> subgraphIds = subgraphs.stream().map(Subgraph::id).toList();
        List<Group> groups = new ArrayList<>();
        for (Subgraph each : subgraphs) {
            List<String> members =
                    each.ids().stream().filter(id -> !subgraphIds.contains(id)).toList();
            if (members.isEmpty()) {
                boxes.put(each.id(), new Box(each.id(), each.title(), false, Optional.empty()));
            } else {
                boxes.remove(each.id());
                groups.add(new Group(each.id(), each.title(), members, Optional.empty()));
            }
        }
        List<Box> named = boxes.values().stream()
                .map(box -> box.text().isEmpty() ? new Box(box.id(), box.id(), box.isCylinder(), box.at()) : box)
                .toList();
        List<Note> notes =
                unread.isEmpty() ? List.of() : List.of(new Note(String.join("\n", unread), Optional.empty()));
        List<String> skipped = ImportedDrawing.counted(
                unread.size(), "a line that's now on a sticky note", "lines that are now on a sticky note");
        return new ImportedDrawing(named, groups, links, notes, skipped, List.of(), flow);
    }
}
