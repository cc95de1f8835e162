package onsite.app.study.anki;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The cloze deletions of a field: `{{c1::answer}}`, `{{c1::answer::hint}}` and `{{c1,2::answer}}`, which may be
/// nested.
final class Cloze {
    private static final Pattern TOKEN = Pattern.compile("\\{\\{c([0-9]{1,4}(?:,[0-9]{1,4}){0,99}),?::|\\}\\}");
    private static final int DEPTH_MAX = 20;

    private sealed interface Part {}

    private record Text(String html) implements Part {}

    private record Deletion(List<Integer> numbers, List<Part> parts, String hint) implements Part {}

    /// @param index of its opening among the parts
    private record Open(int index, List<Integer> numbers) {}

    private final List<Part> parts = new ArrayList<>();
    private final List<Deletion> deletions = new ArrayList<>();

    /// A deletion that never closes stays text.
    Cloze(String html) {
        Deque<Open> open = new ArrayDeque<>();
        Matcher token = TOKEN.matcher(html);
        int end = 0;
        while (token.find()) {
            parts.add(new Text(html.substring(end, token.start())));
            end = token.end();
            String numbers = token.group(1);
            if (numbers == null && !open.isEmpty()) {
                close(open.pop());
                continue;
            }
            if (numbers != null && open.size() < DEPTH_MAX) {
                open.push(new Open(
                        parts.size(),
                        Stream.of(numbers.split(",", -1)).map(Integer::valueOf).toList()));
            }
            parts.add(new Text(token.group()));
        }
        parts.add(new Text(html.substring(end)));
    }

    private void close(Open open) {
        List<Part> inner = new ArrayList<>();
        String hint = "…";
        for (Part part : parts.subList(open.index() + 1, parts.size())) {
            if (part instanceof Text text && text.html().contains("::")) {
                String[] halves = text.html().split("::", 2);
                inner.add(new Text(halves[0]));
                hint = halves[1];
            } else {
                inner.add(part);
            }
        }
        parts.subList(open.index(), parts.size()).clear();
        var deletion = new Deletion(open.numbers(), inner, hint);
        parts.add(deletion);
        deletions.add(deletion);
    }

    /// One for each card, ascending.
    List<Integer> numbers() {
        return deletions.stream()
                .flatMap(deletion -> deletion.numbers().stream())
                .filter(number -> number > 0)
                .distinct()
                .sorted()
                .toList();
    }

    /// One side of a card; empty if no deletion has its number.
    String side(int number, boolean hides) {
        return numbers().contains(number) ? Formulas.withoutBold(render(parts, number, hides)) : "";
    }

    /// A card's deletions without the text around them.
    String only(int number, boolean hides) {
        return deletions.stream()
                .filter(deletion -> deletion.numbers().contains(number))
                .map(deletion -> hides ? deletion.hint() : render(deletion.parts(), -1, false))
                .collect(Collectors.joining(", "));
    }

    private static String render(List<Part> parts, int number, boolean hides) {
        var html = new StringBuilder();
        for (Part part : parts) {
            html.append(
                    switch (part) {
                        case Text text -> text.html();
                        case Deletion deletion -> render(deletion, number, hides);
                    });
        }
        return html.toString();
    }

    private static String render(Deletion deletion, int number, boolean hides) {
        String inner = render(deletion.parts(), number, hides);
        if (!deletion.numbers().contains(number)) {
            return inner;
        }
        return hides ? "[" + deletion.hint() + "]" : "<b>" + inner + "</b>";
    }
}
