package onsite.runner.wire;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import onsite.exercise.Signature;
import onsite.exercise.Signature.Answer;
import onsite.exercise.Type;
import onsite.runner.language.SignatureTypeCollector;

/// Decodes a harness's answer into the JSON that checkers compare. Thread-safe.
///
/// Answers are untrusted and may be 64 MB, so they're streamed, and never parsed into a tree.
public final class AnswerDecoder {
    /// Python solutions may leave anything after a prefix, such as `float("inf")`.
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build();

    /// The limit on nodes and links in one answer. Their JSON can be several times as long as their table.
    private static final int TABLE_NUMBERS_MAX = 4_000_000;

    private final Signature signature;
    private final boolean hasNodes;

    public AnswerDecoder(Signature signature) {
        this.signature = signature;
        this.hasNodes = !SignatureTypeCollector.linked(signature).isEmpty();
    }

    /// @param input the test's JSON
    /// @return the payload itself if there's nothing to decode, even if it isn't JSON
    public String decode(String input, String payload) throws WrongShapeException {
        try {
            if (signature instanceof Signature.Function function) {
                if (function.answer() instanceof Answer.Prefix(String name)) {
                    return withoutTables(prefix(name, Elements.pair(payload)), false);
                }
                if (function.answer() instanceof Answer.Copy(String name)
                        && function.answerType() instanceof Type.Linked kind) {
                    JsonNode original = JSON.readTree(input).path(function.position(name));
                    return copy(NodeTableParser.table(kind, original), Elements.pair(payload));
                }
            }
            return withoutTables(payload, false);
        } catch (IOException _) {
            throw WrongShapeException.malformed();
        }
    }

    private static String prefix(String name, Elements answer) throws IOException, WrongShapeException {
        String returned = answer.get(0);
        Elements elements = Elements.of(answer.get(1));
        if (!returned.matches("\\d{1,9}") || Integer.parseInt(returned) > elements.size()) {
            throw new WrongShapeException(
                    "it returned %.100s, but %s has %d elements".formatted(returned, name, elements.size()));
        }
        return elements.first(Integer.parseInt(returned));
    }

    private String copy(NodeTable original, Elements answer) throws IOException, WrongShapeException {
        String copy = withoutTables(answer.get(0), true);
        if (!isUnchanged(original, answer.get(1))) {
            throw new WrongShapeException("the original was modified, but must stay unchanged");
        }
        return copy;
    }

    private boolean isUnchanged(NodeTable before, String after) throws IOException {
        var json = new StringBuilder();
        try {
            NodeTableWriter.write(before, json);
            return withoutTables(after, false).contentEquals(json);
        } catch (WrongShapeException _) {
            return false;
        }
    }

    /// Replaces each table of nodes by its JSON.
    ///
    /// @param isCopy whether all nodes have to be new
    private String withoutTables(String payload, boolean isCopy) throws IOException, WrongShapeException {
        if (!hasNodes || payload.indexOf('{') < 0) {
            return payload;
        }
        var out = new StringBuilder();
        int copied = 0;
        int room = TABLE_NUMBERS_MAX;
        try (JsonParser json = JSON.createParser(payload.toCharArray())) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token != JsonToken.START_OBJECT) {
                    continue;
                }
                int start = offset(json);
                Optional<Type.Linked> kind = kind(String.valueOf(json.nextFieldName()));
                if (kind.isPresent()) {
                    out.append(payload, copied, start);
                    NodeTable table = table(kind.get(), json, isCopy, room);
                    room -= table.size() + table.links().size();
                    NodeTableWriter.write(table, out);
                    copied = offset(json) + 1;
                }
            }
        }
        return out.append(payload, copied, payload.length()).toString();
    }

    private static Optional<Type.Linked> kind(String name) {
        return Arrays.stream(Type.Linked.values())
                .filter(kind -> kind.toString().equals(name))
                .findFirst();
    }

    /// Reads from after the name of the kind to the closing brace.
    private static NodeTable table(Type.Linked kind, JsonParser json, boolean isCopy, int room)
            throws IOException, WrongShapeException {
        var table = new NodeTable(kind);
        json.nextToken();
        ColumnWriter.require(json, JsonToken.START_ARRAY);
        while (json.nextToken() != JsonToken.END_ARRAY) {
            if (!json.hasToken(JsonToken.VALUE_NUMBER_INT)
                    || json.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
                throw new WrongShapeException("a node's value has to be an int, not %.100s".formatted(described(json)));
            }
            table.addNode(json.getLongValue());
            requireRoom(table.size(), room);
        }
        var given = new IntList();
        for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
            IntList numbers = field.equals("links") ? table.links() : given;
            json.nextToken();
            ColumnWriter.require(json, JsonToken.START_ARRAY);
            while (json.nextToken() != JsonToken.END_ARRAY) {
                numbers.add(json.getIntValue());
                requireRoom(table.size() + numbers.size(), room);
            }
        }
        if (isCopy && given.size() > 0) {
            int node = given.get(0);
            throw node < 0 || node >= table.size()
                    ? WrongShapeException.malformed()
                    : new WrongShapeException(
                            "the answer is no copy: it contains the original node with value " + table.value(node));
        }
        return table;
    }

    private static String described(JsonParser json) throws IOException {
        return switch (json.currentToken()) {
            case VALUE_STRING -> "the string " + JSON.writeValueAsString(json.getText());
            case START_ARRAY -> "a list";
            case START_OBJECT -> "a dictionary";
            case null, default -> json.getText();
        };
    }

    private static void requireRoom(int numbers, int room) throws WrongShapeException {
        if (numbers > room) {
            throw new WrongShapeException("the answer has far more nodes than any correct answer");
        }
    }

    private static int offset(JsonParser json) {
        return (int) json.currentTokenLocation().getCharOffset();
    }

    /// The elements of an array in compact JSON.
    ///
    /// @param starts the offset of each element, followed by the offset after the closing bracket
    private record Elements(String text, IntList starts) {
        static Elements of(String text) throws IOException {
            var starts = new IntList();
            try (JsonParser json = JSON.createParser(text.toCharArray())) {
                json.nextToken();
                ColumnWriter.require(json, JsonToken.START_ARRAY);
                while (json.nextToken() != JsonToken.END_ARRAY) {
                    starts.add(offset(json));
                    json.skipChildren();
                }
                starts.add(offset(json) + 1);
            }
            return new Elements(text, starts);
        }

        static Elements pair(String text) throws IOException {
            Elements pair = of(text);
            if (pair.size() != 2) {
                throw new IOException("expected a result and an argument");
            }
            return pair;
        }

        int size() {
            return starts.size() - 1;
        }

        String get(int index) {
            return text.substring(starts.get(index), starts.get(index + 1) - 1);
        }

        String first(int count) {
            return count == 0 ? "[]" : text.substring(0, starts.get(count) - 1) + "]";
        }
    }
}
