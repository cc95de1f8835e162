package onsite.app.exercises.labs;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import onsite.app.exercises.labs.NarrativeLine.Change;
import onsite.app.platform.html.Html;
import onsite.app.platform.text.DisplaySanitizer;

/// The view model of a lab story: `story.jte` renders it, and `story.js` lets the reader step through it.
///
/// @param needs a sentence that counts the story's requests and faults; may be empty
/// @param crowded whether it has too many lanes to fit beside the text on a phone
/// @param initial the servers' state before the first row, in the format of a [Row]'s `changes`
/// @param servers their state after the last row
public record LabReplayView(
        String needs, Html head, boolean crowded, String initial, List<Row> rows, List<Server> servers) {
    private static final int LANES_MAX = 5;

    /// @param unfold the URL that expands it; empty unless it's a fold
    /// @param changes a JSON array of server, field and value triples
    /// @param details a JSON array of sentences
    public record Row(
            int line,
            Html picture,
            String time,
            StyledText words,
            List<String> notes,
            String unfold,
            String changes,
            String details) {}

    /// @param state such as `is down`; may be empty
    public record Server(String name, String state, List<Field> fields) {}

    public record Field(String name, String value) {}

    /// @param address of the page with the story; empty if its folds can't be expanded
    static LabReplayView of(ReplayNarrative story, String address) {
        var diagram = new SpaceTimeDiagram(story);
        List<Change> known = story.finalState();
        return new LabReplayView(
                story.needs(),
                diagram.head(),
                story.lanes().size() > LANES_MAX,
                json(story.initial()),
                IntStream.range(0, story.rows().size())
                        .mapToObj(i -> row(story.rows().get(i), diagram.row(i), address))
                        .toList(),
                story.lanes().stream().map(name -> server(name, known)).toList());
    }

    private static Row row(ReplayNarrative.Row row, Html picture, String address) {
        ArrayNode details = JsonNodeFactory.instance.arrayNode();
        row.details().forEach(details::add);
        return new Row(
                row.line(),
                picture,
                StyledText.millis(row.at()),
                row.words(),
                row.notes(),
                row.folded() && !address.isEmpty() ? address + "?unfold=" + row.line() + "#step-" + row.line() : "",
                json(row.changes()),
                details.toString());
    }

    private static String json(List<Change> changes) {
        ArrayNode json = JsonNodeFactory.instance.arrayNode();
        changes.forEach(it -> json.addArray()
                .add(it.server())
                .add(DisplaySanitizer.of(it.field()))
                .add(value(it)));
        return json.toString();
    }

    private static String value(Change change) {
        return change.field().isEmpty() ? change.value() : DisplaySanitizer.of(StyledText.value(change.value()));
    }

    private static Server server(String name, List<Change> known) {
        String state = "";
        var fields = new ArrayList<Field>();
        for (Change change : known) {
            if (change.server().equals(name) && change.field().isEmpty()) {
                state = change.value();
            } else if (change.server().equals(name)) {
                fields.add(new Field(DisplaySanitizer.of(change.field()), value(change)));
            }
        }
        return new Server(name, state, fields);
    }
}
