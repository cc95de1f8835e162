package onsite.runner.wire;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import onsite.exercise.Type;

/// Collects values of one type from JSON, and writes them as a column.
sealed interface ColumnWriter {

    /// Adds the value that begins at the parser's current token, and stops at its last token.
    void add(JsonParser json) throws IOException;

    void writeTo(IntList out);

    static ColumnWriter of(Type type) {
        return switch (type) {
            case Type.Scalar scalar ->
                scalar == Type.Scalar.STRING
                        ? new Strings(new IntList(), new ByteArrayOutputStream())
                        : new Numbers(scalar, new IntList());
            case Type.ArrayOf(Type element) -> new Lists(new IntList(), of(element));
            case Type.ListOf(Type element) -> new Lists(new IntList(), of(element));
            case Type.Linked kind -> new Nodes(kind, new IntList(), new IntList(), new IntList(), new IntList());
            case Type.Nothing _ -> throw new IllegalArgumentException("void has no values");
        };
    }

    record Numbers(Type.Scalar type, IntList words) implements ColumnWriter {
        @Override
        public void add(JsonParser json) throws IOException {
            switch (type) {
                case INT -> words.add(json.getIntValue());
                case LONG -> words.addLong(json.getLongValue());
                case BOOLEAN -> words.add(json.getBooleanValue() ? 1 : 0);
                // NaN and the infinities are strings.
                case DOUBLE -> words.addLong(Double.doubleToLongBits(Double.parseDouble(json.getText())));
                case STRING -> throw new IllegalStateException("a string is no number");
            }
        }

        @Override
        public void writeTo(IntList out) {
            out.addAll(words);
        }
    }

    record Strings(IntList lengths, ByteArrayOutputStream text) implements ColumnWriter {
        @Override
        public void add(JsonParser json) throws IOException {
            require(json, JsonToken.VALUE_STRING);
            byte[] bytes = json.getText().getBytes(StandardCharsets.UTF_8);
            lengths.add(bytes.length);
            text.writeBytes(bytes);
        }

        @Override
        public void writeTo(IntList out) {
            out.addAll(lengths);
            out.addBytes(text.toByteArray());
        }
    }

    record Lists(IntList lengths, ColumnWriter elements) implements ColumnWriter {
        @Override
        public void add(JsonParser json) throws IOException {
            require(json, JsonToken.START_ARRAY);
            int length = 0;
            for (; json.nextToken() != JsonToken.END_ARRAY; length++) {
                elements.add(json);
            }
            lengths.add(length);
        }

        @Override
        public void writeTo(IntList out) {
            out.addAll(lengths);
            elements.writeTo(out);
        }
    }

    record Nodes(Type.Linked kind, IntList sizes, IntList values, IntList linkCounts, IntList links)
            implements ColumnWriter {
        @Override
        public void add(JsonParser json) throws IOException {
            NodeTable table = NodeTableParser.table(kind, json.readValueAsTree());
            sizes.add(table.size());
            for (int node = 0; node < table.size(); node++) {
                values.add(Math.toIntExact(table.value(node)));
            }
            linkCounts.add(table.links().size());
            links.addAll(table.links());
        }

        @Override
        public void writeTo(IntList out) {
            out.addAll(sizes);
            out.addAll(values);
            out.addAll(linkCounts);
            out.addAll(links);
        }
    }

    static void require(JsonParser json, JsonToken token) throws IOException {
        if (!json.hasToken(token)) {
            throw new IOException("expected " + token + ", found " + json.currentToken());
        }
    }
}
