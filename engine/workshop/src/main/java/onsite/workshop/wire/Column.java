package onsite.workshop.wire;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import onsite.exercise.Type;

/// Collects values of one type from JSON, and writes them as a column.
sealed interface Column {

    /// Adds the value that begins at the parser's current token, and stops at its last token.
    void add(JsonParser json) throws IOException;

    void writeTo(Words out);

    static Column of(Type type) {
        return switch (type) {
            case Type.Scalar scalar ->
                scalar == Type.Scalar.STRING
                        ? new Strings(new Words(), new ByteArrayOutputStream())
                        : new Numbers(scalar, new Words());
            case Type.ArrayOf(Type element) -> new Lists(new Words(), of(element));
            case Type.ListOf(Type element) -> new Lists(new Words(), of(element));
            case Type.Linked kind -> new Nodes(kind, new Words(), new Words(), new Words(), new Words());
            case Type.Nothing _ -> throw new IllegalArgumentException("void has no values");
        };
    }

    record Numbers(Type.Scalar type, Words words) implements Column {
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
        public void writeTo(Words out) {
            out.addAll(words);
        }
    }

    record Strings(Words lengths, ByteArrayOutputStream text) implements Column {
        @Override
        public void add(JsonParser json) throws IOException {
            require(json, JsonToken.VALUE_STRING);
            byte[] bytes = json.getText().getBytes(StandardCharsets.UTF_8);
            lengths.add(bytes.length);
            text.writeBytes(bytes);
        }

        @Override
        public void writeTo(Words out) {
            out.addAll(lengths);
            out.addBytes(text.toByteArray());
        }
    }

    record Lists(Words lengths, Column elements) implements Column {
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
        public void writeTo(Words out) {
            out.addAll(lengths);
            elements.writeTo(out);
        }
    }

    record Nodes(Type.Linked kind, Words sizes, Words values, Words linkCounts, Words links) implements Column {
        @Override
        public void add(JsonParser json) throws IOException {
            NodeTable table = NodeInputs.table(kind, json.readValueAsTree());
            sizes.add(table.size());
            for (int node = 0; node < table.size(); node++) {
                values.add(Math.toIntExact(table.value(node)));
            }
            linkCounts.add(table.links().size());
            links.addAll(table.links());
        }

        @Override
        public void writeTo(Words out) {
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
