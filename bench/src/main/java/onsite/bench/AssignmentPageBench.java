package onsite.bench;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Times an assignment's page with a tenth of the members, and then with all of them. Everybody is stuck, and shares
/// their code. Each wrong solution is judged once, and the members get copies of those submissions.
final class AssignmentPageBench {
    private static final String PAGE = "/teaching/1";
    private static final String PROBLEM = "two-sum";
    private static final int TRIES = 3;
    private static final int WARM_UP = 200;
    private static final int SAMPLES = 100;

    private final Cluster cluster;
    private final Path problems;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<String> judged = new ArrayList<>();
    private int members;

    AssignmentPageBench(Cluster cluster, Path problems) {
        this.cluster = cluster;
        this.problems = problems;
    }

    void run(int people) throws IOException, InterruptedException {
        var teacher = new SimulatedUser(http, cluster.addresses().subList(0, 1), new LoadTestStats());
        teacher.join(cluster.invite("teacher", 1).getFirst(), 0);
        LocalDate due = LocalDate.now(ZoneId.systemDefault()).plusWeeks(1);
        teacher.post(
                "/teaching/list",
                "due=" + due + "&exercise=problem:" + PROBLEM + "&exercise=problem:three-sum&exercise=problem:trie");
        try (Stream<Path> files = Files.list(problems.resolve(PROBLEM).resolve("submissions/wrong_answer"))) {
            for (Path file :
                    files.filter(it -> it.toString().endsWith(".py")).sorted().toList()) {
                judged.add(teacher.submit(PROBLEM, "python", Files.readString(file)));
            }
        }

        System.out.println(MachineInfo.description() + "\n");
        System.out.println("| stuck members | first view | comparing with known mistakes | page, p50 | p90 |");
        System.out.println("|--:|--:|--:|--:|--:|");
        for (int size : List.of(Math.max(1, people / 10), people)) {
            while (members < size) {
                addMember(++members);
            }
            measure(teacher);
        }
    }

    private void addMember(int member) throws IOException {
        String add = """
                with person as (insert into people (name, at) values (gen_random_uuid(), 0) returning n),
                member as (insert into members (person, name, role, at) select n, ?, 'member', 0 from person)
                insert into consents (person, shares, code, at) select n, 1, 1, 0 from person
                """;
        String copy = """
                with added as (
                    insert into submissions (person, id, exercise, language, files, scope, at)
                    select (select person from members where name = ?), ?, exercise, language, files, scope, at
                    from submissions where id = ? returning id)
                insert into judgements (submission, verdict, judgement, at)
                select added.id, verdict, judgement, at from added, judgements where submission = ?
                """;
        try (Connection connection = cluster.connect();
                PreparedStatement statement = connection.prepareStatement(copy);
                PreparedStatement adding = connection.prepareStatement(add)) {
            adding.setString(1, "Student " + member);
            adding.executeUpdate();
            for (int i = 0; i < TRIES; i++) {
                String original = judged.get((member + i) % judged.size());
                statement.setString(1, "Student " + member);
                statement.setString(2, "%020d%06d".formatted(member, i));
                statement.setString(3, original);
                statement.setString(4, original);
                statement.executeUpdate();
            }
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }

    private void measure(SimulatedUser teacher) throws IOException, InterruptedException {
        long began = System.nanoTime();
        double first = millis(teacher);
        while (teacher.get(PAGE).contains("id=\"comparing\"")) {
            Thread.sleep(1000);
        }
        double comparing = (System.nanoTime() - began) / 1e9;
        if (!teacher.get(PAGE).contains(members + " stuck")) {
            throw new IOException("the page doesn't show " + members + " stuck members");
        }

        analyze();
        List<Double> times = new ArrayList<>();
        for (int i = 0; i < WARM_UP + SAMPLES; i++) {
            times.add(millis(teacher));
        }
        List<Double> sorted = times.stream().skip(WARM_UP).sorted().toList();
        System.out.printf(
                Locale.ROOT,
                "| %d | %.0f ms | %.0f s | %.1f ms | %.1f ms |%n",
                members,
                first,
                comparing,
                sorted.get(SAMPLES / 2),
                sorted.get(SAMPLES * 9 / 10));
    }

    /// PostgreSQL does this by itself within a minute, and real members take longer than that to get stuck.
    private void analyze() throws IOException {
        try (Connection connection = cluster.connect();
                PreparedStatement statement = connection.prepareStatement("analyze")) {
            statement.execute();
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }

    private static double millis(SimulatedUser teacher) throws IOException, InterruptedException {
        long began = System.nanoTime();
        teacher.open(PAGE);
        return (System.nanoTime() - began) / 1e6;
    }
}
