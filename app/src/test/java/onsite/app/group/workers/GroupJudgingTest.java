package onsite.app.group.workers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.ServerProcess;
import onsite.app.TestContent;
import onsite.app.TestGroup;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.submissions.JudgeJobQueue;
import onsite.app.platform.submissions.ServerHeartbeatRegistry;
import onsite.app.platform.web.Role;
import onsite.exercise.Judgement;
import onsite.exercise.Verdict;
import onsite.runner.sandbox.ExecutableFinder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A group's server with real workers and real graders.
@Tag("slow")
@Timeout(600)
class GroupJudgingTest {
    @TempDir
    private Path folder;

    private TestGroup serverThatDoesntJudge() throws IOException {
        return TestGroup.start(
                Files.createDirectory(folder.resolve("server")), Map.of("ONSITE_JUDGING", "no"), Clock.systemUTC());
    }

    private ProcessBuilder worker(TestGroup group, String... wrapper) {
        return ServerProcess.command(
                folder.resolve("worker"), List.of(wrapper), List.of(), "worker", "--database", group.database());
    }

    private static String verdict(ApiClient person, String exercise, String language, Map<String, String> files)
            throws Exception {
        String body = new ObjectMapper()
                .writeValueAsString(Map.of("problem", exercise, "language", language, "files", files));
        var response = person.post("/api/v1/submissions", body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return ApiClient.json(response).path("verdict").asText();
    }

    private static Map<String, String> files(String path, String ending) throws IOException {
        var files = new TreeMap<String, String>();
        try (Stream<Path> all = Files.list(TestContent.FEW.resolve(path))) {
            for (Path file :
                    all.filter(each -> each.toString().endsWith(ending)).toList()) {
                files.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        return files;
    }

    @Test
    void aServerJudgesWithoutAWorker() throws Exception {
        try (var group = TestGroup.start(folder)) {
            var solution = files("problems/two-sum/submissions/accepted", "solution.py");

            assertThat(verdict(group.signedIn("Ada"), "two-sum", "python", solution))
                    .isEqualTo("AC");
        }
    }

    @Tag("long")
    @Test
    void aServerWithoutAWorkerSaysSoAndStaysHealthy() throws Exception {
        try (var group = serverThatDoesntJudge()) {
            var health = group.nobody().get("/health");
            assertThat(health.statusCode()).isEqualTo(200);
            assertThat(health.body()).contains("\"status\":\"up\",\"judging\":0,\"workers\":0", "No worker is running");

            ApiClient ada = group.signedIn("Ada");
            var accepted = ApiClient.json(ada.post(
                    "/api/v1/submissions?wait=false",
                    "{\"problem\": \"two-sum\", \"language\": \"python\", \"source\": \"pass\"}"));
            assertThat(accepted.path("noWorker").asBoolean()).isTrue();
            var request = ada.to(accepted.path("events").asText());
            try (HttpClient http = HttpClient.newHttpClient();
                    Stream<String> events =
                            http.send(request.build(), BodyHandlers.ofLines()).body()) {
                assertThat(events.anyMatch(line -> line.contains("\"noWorker\":true")))
                        .isTrue();
            }
        }
    }

    @Tag("long")
    @Test
    void shopsGoToThoseWhoWaitedLongest() throws Exception {
        String path = "/capacity/third-server";
        try (var group = serverThatDoesntJudge()) {
            String shop = "";
            for (int i = Math.max(1, Runtime.getRuntime().availableProcessors() / 2); i > 0; i--) {
                shop = location(group.signedIn("Early " + i).form(path, Map.of()));
            }
            ApiClient ada = group.signedIn("Ada");
            ApiClient ben = group.signedIn("Ben");
            ApiClient cy = group.signedIn("Cy");
            ApiClient.assertProblem(ada.form(path, Map.of()), 409, "number 1 in line");
            ApiClient.assertProblem(
                    ben.post("/api/v1/drill", "{\"drill\": \"every-other-customer\"}"), 409, "number 2 in line");
            var page = cy.send(cy.to(path).header("Accept", "text/html").POST(BodyPublishers.noBody()));
            assertThat(page.statusCode()).isEqualTo(409);
            assertThat(page.body()).contains("number 3 in line", "Leave the line");

            aMockRoundWaitsWithItsClockStopped(group.signedIn("Dee"));

            ada.form(path, Map.of("line", "leave"));
            assertThat(location(ada.form(path, Map.of("line", "stay")))).isEqualTo(path);
            group.signedIn("Early 1").form(shop + "/end", Map.of());
            ApiClient.assertProblem(cy.form(path, Map.of("line", "stay")), 409, "number 2 in line");
            assertThat(location(ben.form(path, Map.of()))).startsWith(path + "/");
            assertThat(cy.get(path).body()).contains("next in line");
        }
    }

    private static void aMockRoundWaitsWithItsClockStopped(ApiClient api) throws Exception {
        String entrance = location(api.form("/mocks/single", Map.of("type", "incident")));
        var page = api.send(api.to(entrance).header("Accept", "text/html").POST(BodyPublishers.noBody()));
        assertThat(page.body()).contains("number 4 in line", "data-reloads=\"" + entrance.replaceFirst("&.*", ""));
        String round = location(api.form(entrance, Map.of("line", "leave")));
        assertThat(api.get(round).body()).contains("The clock has stopped");
    }

    private static String location(HttpResponse<String> response) {
        return response.headers().firstValue("Location").orElseGet(response::body);
    }

    @Tag("long")
    @Test
    void aWorkerJudgesOtherKindsOfExercises() throws Exception {
        try (var group = serverThatDoesntJudge()) {
            Process worker = worker(group).start();
            try {
                assertThat(worker.inputReader().readLine()).startsWith("Judging Java");
                ApiClient ada = group.signedIn("Ada");
                String racy = Files.readString(TestContent.FEW.resolve("threads/hit-counter/broken/no-lock.java"));
                var lot = files("objects/parking-lot/stage-1/solution", ".java");
                var ids = files("labs/unique-ids/stage-1/solution", ".py");
                var buggy = files("squash/bank-import/program", ".py");

                assertThat(verdict(ada, "kata:hit-counter", "java", Map.of("Solution.java", racy)))
                        .isEqualTo("WA");
                assertThat(verdict(ada, "object:parking-lot-stage-1", "java", lot))
                        .isEqualTo("AC");
                assertThat(verdict(ada, "lab:unique-ids-stage-1", "python", ids))
                        .isEqualTo("AC");
                assertThat(verdict(ada, "squash:bank-import", "python", buggy)).isEqualTo("WA");
                var query = Map.of("solution.sql", "SELECT name, 0, 0, 1 FROM customers ORDER BY id");
                assertThat(verdict(ada, "sql:monthly-leaderboard", "sql", query))
                        .isEqualTo("WA");
                assertThat(group.signedIn("Root", Role.ADMINISTRATOR)
                                .get("/metrics")
                                .body())
                        .contains("onsite_workers_alive 1.0", "onsite_jobs_stranded 0.0")
                        .contains("onsite_judge_queue_wait_seconds_count 5");
            } finally {
                worker.destroy();
                worker.waitFor();
            }
            assertThat(new ServerHeartbeatRegistry(group.store()).living()).allMatch(each -> each.cores() == 0);
        }
    }

    /// The wrapper reports the next feature release, because Onsite accepts no older one.
    @Tag("long")
    @Test
    void aWorkerWithAnotherPythonLeavesPythonToTheOthersAndHealthSaysWhy() throws Exception {
        Path wrapper = Files.writeString(folder.resolve("python3"), """
                #!/bin/sh
                '%s' "$@" | sed '1s/^3[.]15[.].*/3.16.2/'
                """.formatted(
                        ExecutableFinder.find("python3").orElseThrow()));
        assertThat(wrapper.toFile().setExecutable(true)).isTrue();
        Path log = folder.resolve("newer.log");
        var workers = new ArrayList<Process>();
        try (var group = serverThatDoesntJudge()) {
            List<String> path = List.of("env", "PATH=" + folder + ":" + System.getenv("PATH"));
            workers.add(ServerProcess.command(
                            folder.resolve("newer"), path, List.of(), "worker", "--database", group.asWorker())
                    .redirectError(log.toFile())
                    .start());
            assertThat(workers.getFirst().inputReader().readLine()).startsWith("Judging Java, Go");

            JsonNode health = ApiClient.json(group.nobody().get("/health"));
            while (!health.has("faults")) {
                Thread.sleep(50);
                health = ApiClient.json(group.nobody().get("/health"));
            }
            assertThat(health.path("faults")).hasSize(1);
            String fault = health.path("faults").path(0).asText();
            assertThat(fault.replaceFirst("^Worker \\w{8} ", ""))
                    .isEqualTo("takes no Python jobs, because it has Python 3.16 and the group uses Python 3.15:"
                            + " restart it with Python 3.15, or put Python 3.16 in every server's ONSITE_TOOLCHAINS.");
            assertThat(log).content().containsOnlyOnce(fault);

            ApiClient ada = group.signedIn("Ada");
            var python = files("problems/two-sum/submissions/accepted", "solution.py");
            String body = new ObjectMapper()
                    .writeValueAsString(Map.of("problem", "two-sum", "language", "python", "files", python));
            JsonNode waiting = ApiClient.json(ada.post("/api/v1/submissions?wait=false", body));
            assertThat(waiting.path("noWorker").asBoolean()).isTrue();
            var java = files("problems/two-sum/submissions/accepted", "Solution.java");
            assertThat(verdict(ada, "two-sum", "java", java)).isEqualTo("AC");
            var id = new SubmissionId(waiting.path("id").asText());
            assertThat(new JudgeJobQueue(group.store()).all())
                    .anyMatch(job -> job.id().equals(id) && job.stranded() && !job.taken());

            workers.add(worker(group).start());
            while (new JudgeJobQueue(group.store()).has(id)) {
                Thread.sleep(50);
            }
            assertThat(group.store().submissions().find(id).orElseThrow().judgement())
                    .map(Judgement::verdict)
                    .hasValue(Verdict.ACCEPTED);
        } finally {
            for (Process worker : workers) {
                worker.destroy();
                worker.waitFor();
            }
        }
    }

    @Test
    void aWorkerThatCantLimitTheNetworkRefusesWithTheCause() throws Exception {
        try (var group = serverThatDoesntJudge()) {
            Process worker = worker(group, "env", "JDK_JAVA_OPTIONS=-Donsite.sandbox=landlock+noptrace")
                    .redirectErrorStream(true)
                    .start();

            try {
                assertThat(worker.inputReader()
                                .lines()
                                .filter(line -> line.matches("Judging .*|.*Landlock.*"))
                                .findFirst())
                        .hasValueSatisfying(line -> assertThat(line).contains("ptrace_scope"));
                assertThat(worker.waitFor()).isEqualTo(2);
            } finally {
                worker.destroy();
            }
        }
    }

    @Test
    void aWorkerRefusesToRunWithoutASandbox() throws Exception {
        Path bwrap = Files.writeString(folder.resolve("bwrap"), "#!/bin/sh\nexit 1\n");
        assertThat(bwrap.toFile().setExecutable(true)).isTrue();
        try (var group = serverThatDoesntJudge()) {
            String path = "PATH=" + folder + ":" + System.getenv("PATH");
            String noLandlock = "JDK_JAVA_OPTIONS=-Donsite.sandbox=bubblewrap";
            Process worker = worker(group, "env", path, noLandlock, "ONSITE_WITHOUT_SANDBOX=yes")
                    .redirectErrorStream(true)
                    .start();

            try {
                assertThat(worker.inputReader()
                                .lines()
                                .filter(line -> line.matches("(Judging|This machine) .*"))
                                .findFirst())
                        .hasValueSatisfying(line -> assertThat(line).contains("it has no sandbox"));
                assertThat(worker.waitFor()).isEqualTo(2);
            } finally {
                worker.destroy();
            }
        }
    }
}
