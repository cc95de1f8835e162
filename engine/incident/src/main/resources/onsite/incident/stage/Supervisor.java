package stage;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import shop.Json;
import shop.Telemetry;

/// Runs inside the sandbox, and does what Onsite says. It ends with its standard input.
///
/// A command is a number and URL-encoded words. Each one runs in a thread of its own, and gets a
/// JSON line with that number. What servers print is passed on as it is.
public final class Supervisor {
    /// The sentence is for the candidate.
    static final class Refusal extends RuntimeException {
        Refusal(String sentence) {
            super(sentence);
        }
    }

    static final ExecutorService THREADS = Executors.newCachedThreadPool();

    private final Map<String, Integer> dials = new ConcurrentHashMap<>();
    private final Administrator administrator;
    private final Servers servers;
    private final Companies companies;
    private final Balancer balancer;
    private final Customers customers;

    /// @param java the command that starts a JVM
    private Supervisor(Path data, String classPath, List<String> java) throws IOException {
        administrator = new Administrator(data);
        servers = new Servers(data, classPath, java);
        companies = new Companies(dials, servers);
        balancer = new Balancer(servers);
        customers = new Customers(dials, balancer, companies, administrator);
    }

    public static void main(String[] arguments) throws IOException {
        System.setProperty("org.sqlite.tmpdir", arguments[0]);
        var supervisor =
                new Supervisor(
                        Path.of(arguments[0]),
                        arguments[1],
                        List.of(arguments).subList(2, arguments.length));
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            List<String> words =
                    Stream.of(line.split(" ", -1))
                            .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
                            .toList();
            THREADS.execute(() -> supervisor.reply(words));
        }
        supervisor.servers.killAll();
        Runtime.getRuntime().halt(0);
    }

    static void tell(Map<String, ?> fields) {
        var line = new HashMap<String, Object>(fields);
        line.put("time", Telemetry.now());
        Telemetry.print(Json.of(line));
        Telemetry.flush();
    }

    private void reply(List<String> words) {
        long id = Long.parseLong(words.getFirst());
        try {
            tell(Map.of("reply", id, "result", run(words.get(1), words.subList(2, words.size()))));
        } catch (Refusal e) {
            tell(Map.of("reply", id, "refusal", e.getMessage()));
        } catch (SQLException e) {
            String reason = e.getMessage().replaceFirst("(?s)^\\[\\w+\\] [^(]*\\((.*)\\)$", "$1");
            tell(Map.of("reply", id, "refusal", "The database says: " + reason + "."));
        } catch (Exception | LinkageError e) {
            tell(Map.of("reply", id, "refusal", "The shop couldn't do that: " + e + "."));
        }
    }

    private Object run(String command, List<String> with) throws Exception {
        return switch (command) {
            case "diagnose" -> servers.diagnose(with.get(0), with.get(1));
            case "limit" -> balancer.limit(with.get(0), Boolean.parseBoolean(with.get(1)));
            case "monitor" -> customers.monitor(with.get(0));
            case "refund" -> customers.refund();
            case "renew" -> companies.renew();
            case "cancel" -> administrator.cancel(with.get(0));
            case "jobs" -> administrator.jobs();
            case "query" -> administrator.run(with.get(0), false);
            case "execute" -> administrator.run(with.get(0), true);
            case "plan" -> administrator.plan(with.get(0));
            default -> {
                perform(command, with);
                yield "";
            }
        };
    }

    private void perform(String command, List<String> with) throws Exception {
        switch (command) {
            case "create" -> {
                administrator.create(with.get(0));
                companies.open(Boolean.parseBoolean(with.get(1)));
            }
            case "prepare" -> administrator.prepare(with.get(0));
            case "migrate" -> administrator.migrate(with.get(0), with.get(1));
            case "job" ->
                    administrator.start(
                            with.get(0),
                            with.get(1),
                            Integer.parseInt(with.get(2)),
                            Boolean.parseBoolean(with.get(3)));
            case "launch" ->
                    servers.launch(with.get(0), with.get(1), with.get(2), with.get(3), with.get(4));
            case "await" -> servers.await(with.get(0));
            case "route" -> servers.route(with.get(0), Boolean.parseBoolean(with.get(1)));
            case "configure" -> servers.configure(with.get(0), with.get(1));
            case "stop" -> servers.stop(with.get(0));
            case "kill" -> servers.kill(with.get(0));
            case "turn" -> dials.put(with.get(0), Integer.valueOf(with.get(1)));
            case "sale" -> customers.sale(Boolean.parseBoolean(with.get(0)));
            case "expire" -> companies.expire();
            case "open" -> Thread.ofPlatform().name("customers").start(customers::come);
            default -> throw new Refusal("There is no command " + command + ".");
        }
    }
}
