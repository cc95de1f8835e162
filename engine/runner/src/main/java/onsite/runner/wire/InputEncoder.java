package onsite.runner.wire;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import onsite.exercise.Parameter;
import onsite.exercise.Signature;

/// Encodes test inputs as columns. Caches each result while its input string is reachable and in use. Thread-safe.
public final class InputEncoder {

    @SuppressWarnings("ArrayRecordComponent") // nobody changes it
    private record Encoded(Signature signature, byte[] bytes) {}

    /// A `WeakHashMap` drops the values of collected keys only when it's next used. Soft values let a resting server
    /// free them, too.
    private final Map<String, SoftReference<Encoded>> known = Collections.synchronizedMap(new WeakHashMap<>());

    /// @param input JSON of the signature's types
    /// @return the body of a frame; don't change it
    /// @throws IOException if the input doesn't have those types
    public byte[] encode(Signature signature, String input) throws IOException {
        SoftReference<Encoded> cached = known.get(input);
        Encoded found = cached == null ? null : cached.get();
        if (found == null || !found.signature().equals(signature)) {
            found = new Encoded(signature, columns(signature, input));
            known.put(input, new SoftReference<>(found));
        }
        return found.bytes();
    }

    private static byte[] columns(Signature signature, String input) throws IOException {
        var out = new IntList();
        try (JsonParser json = Json.MAPPER.createParser(input)) {
            expect(json, JsonToken.START_ARRAY);
            switch (signature) {
                case Signature.Function function -> once(function.method().parameters(), json, out);
                case Signature.ClassOf type -> {
                    expect(json, JsonToken.START_ARRAY);
                    once(type.constructor(), json, out);
                    calls(type.methods(), json, out);
                }
            }
        }
        return out.toBytes();
    }

    private static void once(List<Parameter> parameters, JsonParser json, IntList out) throws IOException {
        var arguments = new Arguments(parameters);
        arguments.add(json);
        arguments.writeTo(out);
    }

    private static void calls(List<Signature.Method> methods, JsonParser json, IntList out) throws IOException {
        List<String> names = methods.stream().map(Signature.Method::name).toList();
        List<Arguments> arguments = methods.stream()
                .map(method -> new Arguments(method.parameters()))
                .toList();
        var order = new IntList();
        while (json.nextToken() == JsonToken.START_ARRAY) {
            expect(json, JsonToken.VALUE_STRING);
            int method = names.indexOf(json.getText());
            if (method < 0) {
                throw new IOException("the signature has no method " + json.getText());
            }
            order.add(method);
            arguments.get(method).add(json);
        }
        out.add(order.size());
        out.addAll(order);
        for (Arguments each : arguments) {
            out.add(each.calls);
            each.writeTo(out);
        }
    }

    private static void expect(JsonParser json, JsonToken token) throws IOException {
        json.nextToken();
        ColumnWriter.require(json, token);
    }

    /// The arguments of all calls of one method.
    private static final class Arguments {
        private final ColumnWriter[] columns;
        private int calls;

        Arguments(List<Parameter> parameters) {
            columns = parameters.stream()
                    .map(each -> ColumnWriter.of(each.type()))
                    .toArray(ColumnWriter[]::new);
        }

        /// Reads the arguments of one call, and the closing bracket.
        void add(JsonParser json) throws IOException {
            for (ColumnWriter column : columns) {
                json.nextToken();
                column.add(json);
            }
            expect(json, JsonToken.END_ARRAY);
            calls++;
        }

        void writeTo(IntList out) {
            for (ColumnWriter column : columns) {
                column.writeTo(out);
            }
        }
    }
}
