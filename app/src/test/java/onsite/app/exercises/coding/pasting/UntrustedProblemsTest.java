package onsite.app.exercises.coding.pasting;

import static onsite.app.exercises.coding.pasting.ScriptedReplies.AUTHOR;
import static onsite.app.exercises.coding.pasting.ScriptedReplies.QUESTION;
import static onsite.app.exercises.coding.pasting.ScriptedReplies.RIGHT;
import static onsite.app.exercises.coding.pasting.ScriptedReplies.WRONG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import onsite.app.ApiClient;
import onsite.app.Ran;
import onsite.app.Server;
import onsite.app.ServerProcess;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.TestGroup;
import onsite.app.exercises.coding.pasting.ScriptedReplies.Fault;
import onsite.app.platform.modelclient.ChatServer;
import onsite.app.platform.modelclient.LanguageModelSettings;
import onsite.app.platform.modelclient.LlmEndpoint;
import onsite.app.platform.registry.PastedProblem;
import onsite.app.platform.registry.PastedProblems;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.Store;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.Role;
import onsite.catalog.PastedPackage;
import onsite.exercise.TestAuthor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Whatever a model or an export brings, a broken problem gets its cause, and never a verdict.
@Tag("slow")
@Timeout(600)
class UntrustedProblemsTest {
    private static final String SOUND = "pasted-sound";

    /// All but the one that takes 20 seconds.
    private static final Set<Fault> QUICK = EnumSet.complementOf(EnumSet.of(Fault.ENDLESS_LOOP));

    @TempDir
    private Path folder;

    private Path secret;

    @BeforeEach
    void keepSecret() throws IOException {
        secret = Files.writeString(folder.resolve("secret.txt"), "42");
    }

    private static String slug(Fault fault) {
        return "pasted-" + fault.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private void store(Journal journal, Set<Fault> faults) {
        JournalEntries<PastedProblem> entries = new PastedProblems(journal).entries();
        // A version that no earlier test has checked.
        entries.put(
                SOUND,
                ScriptedReplies.finished(
                        AUTHOR.replace("Extend the stay", UUID.randomUUID().toString())),
                Instant.now());
        faults.forEach(fault -> entries.put(slug(fault), ScriptedReplies.finished(fault.reply(secret)), Instant.now()));
    }

    private static void run(Path data, String... words) {
        Ran ran =
                Ran.of(Map.of("ONSITE_HOME", data.toString()), data, TestContent.FEW, Clock.systemUTC(), _ -> 0, words);
        assertThat(ran.exit()).as(ran.out() + ran.err()).isZero();
    }

    /// A data folder that has imported them.
    private Path imported(Set<Fault> faults) throws IOException {
        Path from = Files.createDirectory(folder.resolve("from"));
        try (Store store = Store.open(from.resolve("onsite.db"))) {
            store(store.journal(), faults);
        }
        run(from, "export", folder.resolve("all.json").toString());
        Path home = Files.createDirectory(folder.resolve("home"));
        run(home, "import", folder.resolve("all.json").toString(), "--yes");
        return home;
    }

    @Test
    void anImportIsCheckedAgain() throws Exception {
        importsAreChecked(QUICK);
    }

    @Tag("long")
    @Test
    void anImportedEndlessLoopIsStopped() throws Exception {
        importsAreChecked(Set.of(Fault.ENDLESS_LOOP));
    }

    private void importsAreChecked(Set<Fault> faults) throws Exception {
        try (Server server =
                Server.start(TestContext.of(imported(faults), new PrintStream(OutputStream.nullOutputStream())), 0)) {
            var user = new Paster(new ApiClient(server));
            assertThat(user.api().get("/problems/" + SOUND).headers().firstValue("Location"))
                    .contains("/pasted-problems/" + SOUND);
            for (Fault fault : faults) {
                assertThat(user.settled("/pasted-problems/" + slug(fault))
                                .select("#stopped pre")
                                .text())
                        .containsIgnoringCase(fault.cause);
                assertThat(user.lists(slug(fault))).isFalse();
            }
            assertThat(user.submit(SOUND, RIGHT).path("verdict").asText()).isEqualTo("AC");
        }
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CONTRADICTS_THE_BRUTE_FORCE")
    void aModelGetsThreeRepairsAndDelaysNoOtherVerdict(Fault fault) throws Exception {
        try (Server server = Server.start(TestContext.of(folder, new PrintStream(OutputStream.nullOutputStream())), 0);
                var chat = new ChatServer()) {
            store(server.store().journal(), Set.of());
            new LanguageModelSettings(folder).use(new LlmEndpoint(URI.create(chat.address()), "tiny", ""));
            chat.behave(_ -> ChatServer.saying(fault.reply(secret)));
            var user = new Paster(new ApiClient(server));

            String address = user.send("/pasted-problems", Map.of("text", "Again: " + QUESTION, "model", "yes"));

            assertThat(user.submit(SOUND, RIGHT).path("verdict").asText()).isEqualTo("AC");
            assertThat(user.settled(address).select("#stopped pre").text()).containsIgnoringCase(fault.cause);
            assertThat(chat.requests()).hasSize(4);
            assertThat(chat.requests().getLast().text()).contains(fault.cause);
            assertThat(user.lists(address)).isFalse();
        }
    }

    @Test
    void aWorkerChecksWhatItsJobCarries() throws Exception {
        workerChecks(Set.of(Fault.CONTRADICTS_AN_EXAMPLE));
    }

    @Tag("long")
    @Test
    void aWorkerFindsEveryFault() throws Exception {
        workerChecks(EnumSet.complementOf(EnumSet.of(Fault.CHANGED_EXAMPLE)));
    }

    /// The worker has only the rights in the manual. Two members have different problems of the same name.
    private void workerChecks(Set<Fault> faults) throws Exception {
        Path home = Files.createDirectory(folder.resolve("server"));
        try (var group = TestGroup.start(home, Map.of("ONSITE_JUDGING", "no"), Clock.systemUTC())) {
            Process worker = ServerProcess.command(
                            folder.resolve("worker"), List.of(), List.of(), "worker", "--database", group.asWorker())
                    .start();
            try {
                Member ada = group.member("Ada", Role.MEMBER);
                store(group.store().journal(ada.person()), faults);
                Member ben = group.member("Ben", Role.MEMBER);
                var bens = new PastedProblems(group.store().journal(ben.person())).entries();
                faults.forEach(fault -> bens.put(slug(fault), ScriptedReplies.finished(AUTHOR), Instant.now()));

                for (Fault fault : faults) {
                    assertThat(new Paster(group.signedIn(ben))
                                    .submit(slug(fault), RIGHT)
                                    .path("verdict")
                                    .asText())
                            .isEqualTo("AC");
                    JsonNode judged = new Paster(group.signedIn(ada)).submit(slug(fault), RIGHT);
                    assertThat(judged.path("verdict").asText()).isEqualTo("JE");
                    assertThat(judged.at("/failure/message").asText()).contains(fault.cause);
                }
                assertThat(group.signedIn(ben)
                                .post("/api/v1/submissions", ApiClient.body(SOUND, "python", RIGHT))
                                .statusCode())
                        .isEqualTo(404);
            } finally {
                worker.destroyForcibly().waitFor();
            }
        }
    }

    @Test
    void withoutASandboxOnlyExamplesRunWhateverWasAllowed() throws Exception {
        Path trace = folder.resolve("trace");
        String leavesTrace =
                "static { try { new java.io.File(\"" + trace + "\").createNewFile(); } catch (Exception e) {} }";
        Path home = imported(EnumSet.allOf(Fault.class));
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            String author = AUTHOR.replace("implements TestSuite {", "implements TestSuite {" + leavesTrace)
                    .replace("class Solution {", "class Solution {" + leavesTrace);
            new PastedProblems(store.journal()).entries().put(SOUND, ScriptedReplies.finished(author), Instant.now());
        }
        Path bubblewrap = Files.writeString(folder.resolve("bwrap"), "#!/bin/sh\nexit 1\n");
        assertThat(bubblewrap.toFile().setExecutable(true)).isTrue();
        List<String> broken =
                List.of("env", "ONSITE_WITHOUT_SANDBOX=yes", "PATH=" + folder + ":" + System.getenv("PATH"));

        try (var server = ServerProcess.start(home, broken, List.of("-Donsite.sandbox=bubblewrap"))) {
            var user = new Paster(new ApiClient(server.address()));
            JsonNode passed = user.submit(SOUND, WRONG);
            assertThat(passed.path("testsBy").asText()).isEqualTo("model-examples-only");
            assertThat(user.result(passed).select("#result").text())
                    .contains("Passed the example", "never runs a model's tests without a sandbox");
            assertThat(user.api().form("/interview/" + SOUND, Map.of()).statusCode())
                    .isEqualTo(409);
            user.send("/problems/" + SOUND + "/hints/0", Map.of("mistake", "yes"));
            String run = ApiClient.body(SOUND, "python", WRONG)
                    .replaceFirst("\\{", "{\"inputs\": \"prices = [9], budget = 2\",");
            assertThat(user.api().post("/api/v1/runs", run).body())
                    .contains("only knows the answers to this problem's examples");

            for (Fault fault : EnumSet.complementOf(EnumSet.of(Fault.CHANGED_EXAMPLE))) {
                assertThat(user.submit(slug(fault), RIGHT).at("/tests/total").asInt())
                        .isEqualTo(1);
            }
            assertThat(user.submit(slug(Fault.ACCEPTS_EVERYTHING), RIGHT.replace("return best", "return 9"))
                            .at("/failure/message")
                            .asText())
                    .contains("needs a sandbox");
            assertThat(user.settled("/pasted-problems/" + slug(Fault.CHANGED_EXAMPLE))
                            .text())
                    .contains(Fault.CHANGED_EXAMPLE.cause);

            String address = user.send("/pasted-problems", Map.of("text", "Again: " + QUESTION));
            assertThat(user.step(address, "reply", Map.of("reply", AUTHOR)).select("#no-sandbox"))
                    .isNotEmpty();
            user.send(
                    address + "/examples",
                    Map.of("signature", "longestStay(prices: int[], budget: int) -> int", "examples", QUESTION));
            assertThat(user.submit(address, RIGHT).path("verdict").asText()).isEqualTo("AC");
        }
        assertThat(trace).doesNotExist();
    }

    @Test
    void aClassesCheckerHasToRejectAWrongAnswer() throws Exception {
        String java = "class Dice { int roll(int sides) { %s; } }";
        var files = new PastedPackage(
                        QUESTION,
                        ScriptedReplies.finished(AUTHOR).ready().orElseThrow().files(),
                        TestAuthor.MODEL)
                .with(Map.of(
                        "problem.yaml",
                        """
                        {name: Dice, difficulty: easy, category: hash-tables, topics: [math], checker: any-valid,
                         class: Dice, methods: ["roll(sides: int) -> int"], complexity: {time: n, space: 1}}\
                        """,
                        "statement.md",
                        "Return any side.\n\n```example\nDice()\nroll(6) = 1\n```",
                        "Tests.java",
                        """
                        import static onsite.tests.Values.*;
                        import java.util.List;
                        import onsite.tests.*;
                        public final class Tests implements TestSuite {
                            public void define(Suite suite) {
                                suite.random("rolls", 40, r -> input(construct().call("roll", r.between(1, 900))));
                            }
                            static void valid(Calls input) {}
                            static void check(Calls input, List<Object> expected, List<Object> actual) {}
                        }\
                        """,
                        "Solution.java",
                        java.formatted("return 1"),
                        "solution.py",
                        "class Dice:\n    def roll(self, sides): return 1",
                        "BruteForce.java",
                        java.formatted("return 1"),
                        "Wrong1.java",
                        java.formatted("throw new Error()"),
                        "Wrong2.java",
                        java.formatted("return -1")));
        try (Server server =
                Server.start(TestContext.of(folder, new PrintStream(OutputStream.nullOutputStream())), 0)) {
            new PastedProblems(server.store().journal())
                    .entries()
                    .put(SOUND, PastedProblem.of(QUESTION).finished(files), Instant.now());

            assertThat(new Paster(new ApiClient(server))
                            .settled("/pasted-problems/" + SOUND)
                            .select("#stopped pre")
                            .text())
                    .isEqualTo("The tests catch no wrong answer, and accept Wrong2.java");
        }
    }
}
