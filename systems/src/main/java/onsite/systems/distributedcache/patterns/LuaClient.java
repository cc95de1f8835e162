package onsite.systems.distributedcache.patterns;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import onsite.systems.blocks.redis.Lua;
import onsite.systems.blocks.redis.Reply;
import org.jspecify.annotations.Nullable;

/// One call of a candidate's function. It pauses whenever it needs the cache or the database, until
/// the [ScenarioRunner] lets it go on. Calls share no variables, like servers on different machines.
final class LuaClient {
    /// The function's pending request; empty if it has returned.
    private record Pause(List<String> request, String result) {}

    private static final String SERVICES = "cache db.get db.set sleep later";
    private static final String CRASHED = Reply.error("crashed");

    /// Effectively no time limit, because a call spends time paused. Only its instruction count limits it.
    private static final String SECONDS_MAX = "3600";

    private final String name;
    private final Thread thread;
    private volatile CompletableFuture<Pause> paused = new CompletableFuture<>();
    private volatile CompletableFuture<String> reply = new CompletableFuture<>();
    private volatile boolean crashed;

    /// @param arguments strings and numbers
    LuaClient(String program, String function, List<Object> arguments) {
        var words = new ArrayList<>(List.of(SECONDS_MAX, program, SERVICES, function));
        arguments.forEach(each -> words.add(each instanceof Number ? "#" + each : each.toString()));
        name = arguments.stream()
                .map(each -> each instanceof Number ? each.toString() : "'" + each + "'")
                .collect(Collectors.joining(", ", function + "(", ")"));
        thread = Thread.ofPlatform().daemon().start(() -> run(words));
    }

    private void run(List<String> words) {
        try (var lua = new Lua()) {
            String result = lua.call("program", words, this::await);
            paused.complete(new Pause(List.of(), result));
        } catch (RuntimeException | LinkageError e) {
            paused.completeExceptionally(e);
        }
    }

    private String await(List<String> request) {
        if (crashed) {
            return CRASHED;
        }
        var next = new CompletableFuture<String>();
        reply = next;
        paused.complete(new Pause(request, ""));
        return next.join();
    }

    /// Such as `find('7')`.
    String name() {
        return name;
    }

    boolean isDone() {
        return request().isEmpty();
    }

    /// Such as `cache`, `GET` and `name`.
    List<String> request() {
        return paused.join().request();
    }

    /// Runs until the next pause.
    void resume(String answer) {
        paused = new CompletableFuture<>();
        reply.complete(answer);
        paused.join();
    }

    /// Simulates a crash: all further requests fail.
    void crash() {
        if (!isDone()) {
            crashed = true;
            resume(CRASHED);
        }
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// The error that ended it.
    @Nullable
    String error() {
        String result = paused.join().result();
        return result.startsWith("-")
                ? text(result).replaceFirst("^ERR ", "").replaceAll("user_script:(\\d+)", "line $1")
                : null;
    }

    /// Such as `Ada`, `7`, `true`, `false` or `{Ada, Grace}`.
    String result() {
        String result = paused.join().result();
        return result.equals(Reply.number(1)) ? "true" : text(result);
    }

    /// Also accepts what Redis replies, such as `OK` or 0.
    boolean saidYes() {
        return !Set.of("false", "0").contains(result());
    }

    static String text(String reply) {
        return switch (reply.charAt(0)) {
            case '$' -> reply.equals(Reply.none(false)) ? "false" : readable(Reply.value(reply));
            case '*' ->
                reply.equals(Reply.noArray(false))
                        ? "false"
                        : Reply.elements(reply).stream()
                                .map(LuaClient::text)
                                .collect(Collectors.joining(", ", "{", "}"));
            default -> readable(reply.substring(1).strip());
        };
    }

    static String readable(String bytes) {
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }
}
