package onsite.sql;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import onsite.exercise.text.HumanFormat;
import onsite.workshop.postgres.PostgresProcess;
import onsite.workshop.postgres.PostgresRecipe;

/// One run of two clients on a real server, statement by statement. Like an application, it starts a client again after
/// a serialization failure.
final class Race {
    private static final String SERIALIZATION_FAILURE = "40001";
    private static final String DEADLOCK = "40P01";
    private static final String THIRD = "C";

    /// Runs a script with its own parameters.
    private final class Client {
        private final String name;
        private final Map<String, String> parameters;
        private int next;
        private boolean waiting;
        private boolean retries;

        Client(String name, Map<String, String> parameters) {
            this.name = name;
            this.parameters = parameters;
        }

        private boolean isReady() {
            return !waiting && next < statements.size();
        }
    }

    private final PostgresProcess postgres;
    private final List<Statement> statements;
    private final List<Client> clients;
    private final List<String> log = new ArrayList<>();
    private Optional<String> fault = Optional.empty();
    private boolean waited;
    private boolean held;

    /// @param parameters of A and of B
    Race(PostgresProcess postgres, List<Statement> statements, List<Map<String, String>> parameters) {
        this.postgres = postgres;
        this.statements = statements;
        clients = List.of(new Client("A", parameters.getFirst()), new Client("B", parameters.getLast()));
    }

    static PostgresRecipe recipe(SqlExercise exercise) {
        String schema = Value.text(exercise.schema().sql() + "\n").sql();
        var setup = new ArrayList<>(List.of("CALL judge.open(" + schema + ")"));
        setup.addAll(Session.recipe(exercise, false).setup());
        return new PostgresRecipe(Session.TEMPLATE, setup, true);
    }

    /// Whether it only opens a transaction, which nobody else can notice.
    static boolean opens(Statement statement) {
        return Set.of("begin", "start", "set").contains(statement.verb());
    }

    /// Fills the tables for a case's first run, and defines how to [#observe] them.
    static void load(PostgresProcess postgres, SqlExercise exercise, Database database) throws IOException {
        String reset = exercise.schema().tables().reversed().stream()
                .map(table -> "DELETE FROM " + table.name() + ";")
                .collect(Collectors.joining("", "", database.inserts()));
        List<String> request = List.of(exercise.settings().observe(), reset);
        postgres.call("judge.load", Exhibit.JSON.writeValueAsString(request));
    }

    /// Returns the state, and resets the tables for the next run.
    Answer observe() throws IOException {
        return Answer.parse(postgres.call("judge.inspect", "SELECT observe_and_reset()"));
    }

    /// Plays the given turns. After those, a client keeps its turn until it waits or ends.
    ///
    /// @param prefix a client's name for each turn, such as `ABB`
    /// @return the prefixes of the runs that depart from this one at a later turn
    List<String> play(String prefix) throws IOException {
        var branches = new ArrayList<String>();
        var taken = new StringBuilder();
        while (fault.isEmpty() && clients.stream().anyMatch(Client::isReady)) {
            boolean planned = taken.length() < prefix.length();
            int wanted = (planned ? prefix.charAt(taken.length()) : taken.charAt(taken.length() - 1)) - 'A';
            Client client = clients.get(clients.get(wanted).isReady() ? wanted : 1 - wanted);
            if (!planned && clients.stream().allMatch(Client::isReady)) {
                branches.add(taken + clients.get(1 - wanted).name);
            }
            taken.append(client.name);
            advance(client);
        }
        finish();
        return branches;
    }

    /// Lets both run as far as they can while a third client holds a statement's locks. That opens gaps inside a
    /// statement, which no order of statements does.
    void playBehind(String locking, int first) throws IOException {
        step(THIRD, "BEGIN\n;" + locking);
        log.add(THIRD + ": BEGIN; " + locking);
        held = true;
        for (Client client : first == 0 ? clients : clients.reversed()) {
            while (fault.isEmpty() && client.isReady()) {
                advance(client);
            }
        }
        held = false;
        step(THIRD, "COMMIT");
        log.add(THIRD + ": COMMIT");
        finish();
    }

    private void finish() throws IOException {
        while (fault.isEmpty() && clients.stream().anyMatch(it -> it.waiting || it.isReady())) {
            for (Client client : clients) {
                advance(client);
            }
        }
        for (Client client : clients) {
            if (client.retries && fault.isEmpty()) {
                client.retries = false;
                client.next = 0;
                log.add(client.name + " tries again.");
                finish();
            }
        }
    }

    /// Plays a client's turn. Once the other has ended, nothing can come between its statements, so they travel
    /// together: a round trip takes longer than most statements.
    private void advance(Client client) throws IOException {
        Client other = clients.get(1 - clients.indexOf(client));
        if (fault.isEmpty() && client.isReady()) {
            boolean last = !held && !other.waiting && !other.isReady();
            var turn = new ArrayList<Statement>();
            do {
                turn.add(statements.get(client.next++));
            } while (client.isReady() && (opens(turn.getLast()) || (last && !opens(statements.get(client.next)))));
            String sql = turn.stream().map(it -> it.bound(client.parameters)).collect(Collectors.joining("\n;"));
            String[] outcome = step(client.name, sql);
            int ran = outcome.length == 1 ? turn.size() : Integer.parseInt(outcome[0]);
            turn.stream().limit(ran).forEach(it -> log.add(client.name + ": " + it.text()));
            settle(client, outcome);
        }
        if (other.waiting && fault.isEmpty()) {
            String[] outcome = step(other.name, "");
            if (client.waiting && outcome[0].equals("done")) {
                settle(client, step(client.name, "")); // a deadlock's victim fails before the other goes on
            }
            settle(other, outcome);
        }
    }

    private String[] step(String client, String sql) throws IOException {
        return postgres.call("judge.step", client + sql).split(" ", 3);
    }

    private void settle(Client client, String[] outcome) throws IOException {
        boolean waits = outcome[0].equals("waiting");
        if (outcome.length > 1) {
            fail(client, Session.requireWithinLimits(new Outcome.Failed(outcome[1], outcome[2], "", "")));
        } else if (waits != client.waiting) {
            log.add(client.name + (waits ? " waits for a lock." : " goes on."));
        }
        client.waiting = waits;
        waited |= waits;
    }

    private void fail(Client client, Outcome.Failed failed) throws IOException {
        log.add(client.name + " fails: " + failed.message() + ".");
        if (failed.state().equals(SERIALIZATION_FAILURE)) {
            step(client.name, "ROLLBACK");
            client.retries = true;
            client.next = statements.size();
        } else {
            fault = Optional.of(
                    failed.state().equals(DEADLOCK)
                            ? "A and B deadlock: each waits for a lock that the other holds."
                            : log.getLast());
        }
    }

    /// A sentence about an error that the application can't recover from.
    Optional<String> fault() {
        return fault;
    }

    boolean waited() {
        return waited;
    }

    String log() {
        return log.stream().map(HumanFormat::oneLine).collect(Collectors.joining("\n"));
    }
}
