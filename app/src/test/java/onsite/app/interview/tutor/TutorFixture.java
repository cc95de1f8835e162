package onsite.app.interview.tutor;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.modelclient.ChatServer;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.registry.TutorExchange;
import onsite.app.platform.store.JournalEntry;
import onsite.exercise.ExerciseId;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;

/// A server with a real judge, whose model in Setup follows a script.
public final class TutorFixture implements AutoCloseable {
    /// For `two-sum`. Line 7 returns a value instead of its index.
    static final String BUGGY = """
            class Solution:
                def two_sum(self, nums, target):
                    seen = {}
                    for i, n in enumerate(nums):
                        need = target - n
                        if need in seen:
                            return [seen[need], n]
                        seen[n] = i
                    return []
            """;

    static final String FIX = "return [seen[need], i]";
    static final String FAILING = "nums = [20, 30], target = 50";
    public static final ExerciseId TWO_SUM = ExerciseId.of("two-sum");

    final ChatServer chat;
    public final CommandContext context;
    final Server server;
    public final ApiClient api;

    public TutorFixture(Path home) throws IOException {
        chat = new ChatServer();
        context = TestContext.of(home, System.err);
        server = Server.start(context, 0);
        api = new ApiClient(server);
    }

    static ObjectNode saying(String words, int help) {
        return JsonNodeFactory.instance.objectNode().put("say", words).put("help", help);
    }

    public static ObjectNode nudge() {
        return saying("What does the caller get back?", 1);
    }

    public static ObjectNode blaming(int line, ObjectNode... repair) {
        ObjectNode reply = nudge().put("line", line);
        reply.putArray("repair").addAll(List.of(repair));
        return reply;
    }

    /// @param depth levels of indentation
    static ObjectNode edit(int line, int depth, String text) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("line", line)
                .put("text", text.indent(4 * depth).stripTrailing());
    }

    static ObjectNode realFix() {
        return edit(7, 4, FIX);
    }

    /// Connects the model. It gives these replies in order, and then repeats the last.
    void script(ObjectNode... replies) throws Exception {
        chat.choose(api, "tiny");
        chat.requests().clear();
        chat.behave(_ -> ChatServer.saying(replies[Math.min(chat.requests().size(), replies.length) - 1].toString()));
    }

    /// @return where it redirects to
    public String post(String path, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(path, fields);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return response.headers().firstValue("Location").orElseThrow().replace(server.address(), "");
    }

    public void type(String exercise, String source) throws Exception {
        String body =
                JsonNodeFactory.instance.objectNode().put("source", source).toString();
        HttpResponse<String> saved = api.put("/api/v1/drafts/" + exercise + "/python", body);
        assertThat(saved.statusCode()).as(saved.body()).isEqualTo(204);
    }

    /// @return the tutor's panel
    Element ask(String topic) throws Exception {
        return panel(topic, Map.of("text", "Where's my bug?"));
    }

    Element paste(String topic, ObjectNode reply) throws Exception {
        return panel(topic, Map.of("text", "Where's my bug?", "turn", reply.toString()));
    }

    Element panel(String topic, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form("/tutor/" + topic, fields);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Jsoup.parse(response.body()).expectFirst("main");
    }

    public List<TutorExchange> conversation() {
        return new HintLog(server.store().journal())
                .conversation(TWO_SUM).stream().map(JournalEntry::body).toList();
    }

    public Set<Integer> hints() {
        return new HintLog(server.store().journal()).of(TWO_SUM.slug()).hints();
    }

    @Override
    public void close() {
        server.close();
        chat.close();
    }
}
