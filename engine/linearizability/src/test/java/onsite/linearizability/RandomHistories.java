package onsite.linearizability;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/// Histories of clients that overlap at random and use one real object, so they're linearizable.
final class RandomHistories {
    private final Random random;
    private final Plain plain;
    private final double crashes;
    private final HistoryRecorder recorder = new HistoryRecorder();
    private final Plain.Body object;

    /// Calls whose clients gave up. They may still take effect.
    private final List<Plain.Call> lost = new ArrayList<>();

    private RandomHistories(Plain plain, Random random, double crashes) {
        this.plain = plain;
        this.random = random;
        this.crashes = crashes;
        this.object = plain.create.get();
    }

    private static final class Client {
        private Plain.@Nullable Call call;
        private boolean done;
        private @Nullable Object result;
    }

    /// @param crashes the share of operations whose outcome nobody learns
    static History of(Plain plain, Random random, int clients, int operations, double crashes) {
        return new RandomHistories(plain, random, crashes).run(clients, operations);
    }

    private History run(int clients, int operations) {
        List<Client> all = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            all.add(new Client());
        }
        int started = 0;
        while (started < operations || all.stream().anyMatch(client -> client.call != null)) {
            int process = random.nextInt(clients);
            Client client = all.get(process);
            if (client.call != null) {
                goOn(process, client, client.call);
            } else if (started < operations) {
                started++;
                Plain.Call call = plain.calls.apply(random);
                client.call = call;
                recorder.invoke(process, call.function(), call.argument());
            }
            if (!lost.isEmpty() && random.nextInt(10) == 0) {
                var _ = object.apply(lost.remove(random.nextInt(lost.size())));
            }
        }
        return recorder.history();
    }

    private void goOn(int process, Client client, Plain.Call call) {
        if (random.nextDouble() < crashes) {
            recorder.info(process);
            if (!client.done) {
                lost.add(call);
            }
        } else if (!client.done) {
            client.result = object.apply(call);
            client.done = true;
            return;
        } else {
            recorder.ok(process, client.result);
        }
        client.call = null;
        client.done = false;
    }

    /// The same history with another result for one operation; it may still be linearizable.
    static History changed(History history, Random random) {
        List<Operation> all = new ArrayList<>(history.operations());
        List<Operation> telling = all.stream()
                .filter(Operation::finished)
                .filter(each -> each.result() != null
                        || each.function().equals("read")
                        || each.function().equals("dequeue"))
                .toList();
        if (!telling.isEmpty()) {
            Operation old = telling.get(random.nextInt(telling.size()));
            all.set(
                    all.indexOf(old),
                    new Operation(
                            old.process(),
                            old.function(),
                            old.key(),
                            old.argument(),
                            other(old, telling, random),
                            old.call(),
                            old.end()));
        }
        return new History(all);
    }

    private static @Nullable Object other(Operation old, List<Operation> among, Random random) {
        if (old.result() instanceof Boolean yes) {
            return !yes;
        }
        if (old.result() instanceof List<?> list) {
            List<Object> changed = new ArrayList<>(list);
            Long element = random.nextLong(3);
            if (!changed.remove(element)) {
                changed.add(element);
            }
            return changed;
        }
        List<@Nullable Object> results = new ArrayList<>();
        among.stream()
                .filter(each -> each.function().equals(old.function()))
                .filter(each -> !Objects.equals(each.result(), old.result()))
                .forEach(each -> results.add(each.result()));
        return results.isEmpty() ? old.result() : results.get(random.nextInt(results.size()));
    }
}
