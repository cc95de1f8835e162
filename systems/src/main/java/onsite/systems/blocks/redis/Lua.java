package onsite.systems.blocks.redis;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import party.iroiro.luajava.JFunction;
import party.iroiro.luajava.LuaException;
import party.iroiro.luajava.lua51.Lua51;

/// Lua 5.1, the interpreter that Redis uses, too. `sandbox.lua` decides what a script can see and
/// how long it may run. Only strings pass between it and Java, in RESP.
///
/// Not thread-safe.
public final class Lua implements AutoCloseable {
    private final Lua51 state = new Lua51();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(64 << 10);
    private Function<List<String>, String> host = _ -> "";

    public Lua() {
        List.of("string", "table", "math", "os", "debug").forEach(state::openLibrary);
        try (InputStream sandbox = Lua.class.getResourceAsStream("sandbox.lua")) {
            load(Objects.requireNonNull(sandbox).readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        JFunction ask = _ -> {
            push(host.apply(Reply.values(top())));
            return 1;
        };
        state.push(ask);
        state.pCall(1, 1); // leaves the table of the sandbox's functions on the stack
    }

    /// Calls a function of `sandbox.lua`, and returns its reply.
    ///
    /// @param requests handles the script's callbacks, such as `redis`, `GET` and `name`
    public String call(String function, List<String> arguments, Function<List<String>, String> requests) {
        host = requests;
        try {
            state.getField(1, function);
            push(Reply.bulks(arguments));
            state.pCall(1, 1);
            return top();
        } catch (LuaException e) {
            return Reply.error("ERR the script failed: " + e.getMessage());
        } finally {
            state.setTop(1);
        }
    }

    /// The library would encode a Java string as UTF-8. A literal can hold any bytes.
    private void push(String text) {
        String escaped = text.replace("\\", "\\\\")
                .replace("'", "\\'")
                .replace("\r", "\\r")
                .replace("\n", "\\n");
        load(("return '" + escaped + "'").getBytes(StandardCharsets.ISO_8859_1));
        state.pCall(0, 1);
    }

    private void load(byte[] code) {
        ByteBuffer room = code.length > buffer.capacity() ? ByteBuffer.allocateDirect(code.length) : buffer;
        state.load(room.clear().put(code).flip(), "=sandbox");
    }

    private String top() {
        ByteBuffer text = Objects.requireNonNull(state.toDirectBuffer(-1));
        return StandardCharsets.ISO_8859_1.decode(text).toString();
    }

    @Override
    public void close() {
        state.close();
    }
}
