package onsite.labs.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.Story;

/// Generates one story (test scenario) for [TwoBanksRules]: a few transfers, and faults in the middle of one.
final class TransferStoryGenerator {
    static final List<String> BANKS = Story.names(3);

    /// How many milliseconds a transfer usually takes.
    private static final int BUSY = 50;

    private final Random random;
    private final boolean crashes;
    private final Optional<String> gone;

    /// Whether the permanently crashed bank is only ever a coordinator, so that nobody may block on it.
    private final boolean onlyCoordinates;

    private final List<ClientRequest> requests = new ArrayList<>();
    private final List<ClientRequest> transfers = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();

    TransferStoryGenerator(Random random, int stage) {
        this.random = random;
        this.crashes = stage >= 2;
        this.gone = stage == 3 && random.nextBoolean() ? Optional.of(any(BANKS)) : Optional.empty();
        this.onlyCoordinates = gone.isPresent() && random.nextInt(4) > 0;
    }

    Story of(int size) {
        boolean takesAges = random.nextInt(40) == 0;
        int at = 10;
        for (int i = takesAges ? 0 : size / 5; i >= 0; i--) {
            at += RandomRequests.pause(random);
            transfer(at, onlyCoordinates && random.nextInt(4) > 0 ? gone.orElseThrow() : any(BANKS));
        }
        ClientRequest victim = any(transfers);
        if (takesAges) {
            disturb(victim, FaultGenerators.veryLongDuration(random));
        } else {
            trouble(victim);
        }
        FaultGenerators.outlasting(faults, requests).ifPresent(end -> look(end, Transfer.of(victim)));
        gone.ifPresent(bank -> {
            int later = random.nextInt(4) == 0 ? FaultGenerators.delay(random) : 0;
            faults.add(FaultGenerators.crash(random, moment(victim) + later, Fault.FOREVER, bank));
        });
        requests.sort(Comparator.comparingInt(ClientRequest::at));
        List<ClientRequest> numbered = IntStream.range(0, requests.size())
                .mapToObj(i -> requests.get(i).by(i + 1))
                .toList();
        return new Story(BANKS.size(), RandomRequests.seed(random), numbered, faults, last(requests.size() + 1));
    }

    private void transfer(int at, String coordinator) {
        boolean repeats = !transfers.isEmpty() && random.nextInt(5) == 0;
        Transfer transfer = repeats ? Transfer.of(transfers.getLast()) : among(onlyCoordinates ? living() : BANKS);
        transfers.add(transfer.request(at, 1, coordinator));
        requests.add(transfers.getLast());
        if (random.nextBoolean()) {
            look(at + RandomRequests.logUniform(random, 5, 600), transfer);
        }
    }

    /// Reads one bank's balance, and the other's right afterward.
    private void look(int at, Transfer transfer) {
        int first = random.nextInt(2);
        requests.add(ClientRequest.of(at, 1, transfer.banks().get(first), BalanceChecker.METHOD));
        requests.add(ClientRequest.of(at + 3, 1, transfer.banks().get(1 - first), BalanceChecker.METHOD));
    }

    private Transfer among(List<String> banks) {
        var two = new ArrayList<>(banks);
        Collections.shuffle(two, random);
        long amount = switch (random.nextInt(8)) {
            case 0 -> BalanceChecker.AT_FIRST;
            case 1 -> BalanceChecker.AT_FIRST + 1 + random.nextInt(30);
            case 2, 3, 4 -> random.nextInt(51, 100);
            default -> random.nextInt(1, 50);
        };
        return new Transfer(two.get(0), two.get(1), amount);
    }

    private void trouble(ClientRequest victim) {
        int plot = random.nextInt(12);
        switch (plot) {
            case 0, 1 -> echo(victim);
            case 2 -> series(victim);
            case 3 -> flaky(victim);
            case 4, 5 -> underWay(victim);
            case 6 -> crowd(victim);
            default -> {}
        }
        for (int i = plot < 6 ? 0 : random.nextInt(gone.isPresent() ? 3 : 4); i > 0; i--) {
            disturb(victim, FaultGenerators.length(random));
        }
    }

    /// Transfers compete for locks and for money.
    private void crowd(ClientRequest victim) {
        for (int i = random.nextInt(2, 5); i > 0; i--) {
            transfer(victim.at() + random.nextInt(3) * random.nextInt(6), any(BANKS));
        }
    }

    /// Many small transfers overtake the messages of an earlier one from the same coordinator.
    private void series(ClientRequest victim) {
        Transfer first = Transfer.of(victim);
        int at = random.nextBoolean() ? victim.at() : moment(victim);
        Kind kind = random.nextInt(3) == 0 ? Kind.LOST : FaultGenerators.lateOrTwice(random);
        int until = at + RandomRequests.logUniform(random, 10, 300);
        int delay = kind == Kind.LOST ? 0 : FaultGenerators.longDelay(random);
        without(victim.server()).forEach(bank -> faults.add(Fault.of(kind, at, until, delay, victim.server(), bank)));
        int gap = random.nextInt(BUSY, 3 * BUSY);
        for (int i = random.nextInt(3, 12); i > 0; i--) {
            var small = new Transfer(/* source= */ first.target(), /* target= */ first.source(), i);
            requests.add(small.request(victim.at() + i * gap, 1, victim.server()));
        }
    }

    private void flaky(ClientRequest victim) {
        for (String from : BANKS) {
            without(from).forEach(to -> faults.addAll(FaultGenerators.flaky(random, moment(victim), from, to)));
        }
        transfer(victim.at() + FaultGenerators.delay(random), any(BANKS));
        look(victim.at() + random.nextInt(4_000), Transfer.of(victim));
    }

    /// Delays messages to or from a server until its next transfer, maybe after a restart, with no newer ones
    /// arriving first.
    private void underWay(ClientRequest victim) {
        String server = random.nextInt(3) > 0 ? victim.server() : any(BANKS);
        int at = random.nextBoolean() ? victim.at() : moment(victim);
        int until = moment(victim) + BUSY;
        int delay = FaultGenerators.longDelay(random);
        int back = until + RandomRequests.logUniform(random, 1, delay - 2 * BUSY);
        boolean incoming = random.nextBoolean();
        for (String other : random.nextBoolean() ? without(server) : List.of(any(without(server)))) {
            String[] link = incoming ? new String[] {other, server} : new String[] {server, other};
            faults.add(Fault.of(FaultGenerators.lateOrTwice(random), at, until, delay, link));
            if (random.nextBoolean()) {
                faults.add(Fault.of(Kind.LOST, until, until + delay, 0, link));
            }
        }
        if (crashes && random.nextInt(4) > 0) {
            faults.add(FaultGenerators.crash(random, Math.min(until, moment(victim.at(at))), back, server));
        }
        transfer(random.nextBoolean() ? back + 1 : at + delay - random.nextInt(BUSY), victim.server());
    }

    private void disturb(ClientRequest victim, int length) {
        Transfer transfer = Transfer.of(victim);
        String bank = any(transfer.banks());
        String other = random.nextBoolean() && !bank.equals(victim.server()) ? victim.server() : any(without(bank));
        String[] link = random.nextInt(3) > 0 ? new String[] {other, bank} : new String[] {bank, other};
        int at = moment(victim);
        int until = at + length;
        switch (random.nextInt(crashes ? 9 : 4)) {
            case 0 -> lasting(Fault.of(Kind.LOST, at, until, 0, link), victim);
            case 1 -> lasting(Fault.of(Kind.CUT, at, until, 0, link[0]), victim);
            case 2 -> delayed(Kind.LATE, victim, link);
            case 3 -> delayed(Kind.TWICE, victim, link);
            case 4, 5 -> lasting(FaultGenerators.crash(random, at, until, victim.server()), victim);
            case 6 -> lasting(FaultGenerators.crash(random, at, until, bank), victim);
            case 7 -> lasting(stall(at, link[0]), victim);
            default -> {
                int failure = at + (random.nextBoolean() ? 0 : FaultGenerators.delay(random));
                BANKS.forEach(it -> faults.add(FaultGenerators.crash(
                        random, failure, failure + RandomRequests.logUniform(random, 1, 600), it)));
            }
        }
    }

    /// Returns a pause or a slow disk. It's short, or the backlog of calls would use up the recovery time.
    private Fault stall(int at, String server) {
        int until = at + random.nextInt(300, 3_000);
        return random.nextBoolean()
                ? Fault.of(Kind.PAUSE, at, until, 0, server)
                : Fault.of(Kind.SLOW_DISK, at, until, random.nextInt(100, 300), server);
    }

    /// All faults end after the last request, so a long one needs a request at its end.
    private void lasting(Fault fault, ClientRequest victim) {
        faults.add(fault);
        look(Math.max(fault.at(), fault.until() - 10), Transfer.of(victim));
        if (random.nextInt(3) == 0) {
            transfer(fault.until() + random.nextInt(BUSY), victim.server());
        }
        if (fault.kind() == Kind.CRASH && random.nextInt(4) == 0) {
            int again = FaultGenerators.moment(random, fault.until() - 1, BUSY) + 1;
            faults.add(FaultGenerators.crash(
                    random, again, again + RandomRequests.logUniform(random, 1, 600), fault.server()));
        }
    }

    /// Delays a message, so that it may arrive during the receiver's next transfer, or after a restart.
    private void delayed(Kind kind, ClientRequest victim, String[] link) {
        int at = random.nextBoolean() ? victim.at() : moment(victim);
        int delay = FaultGenerators.delay(random);
        faults.add(
                Fault.of(kind, at, at + RandomRequests.logUniform(random, 5, FaultGenerators.LATE_MAX), delay, link));
        if (random.nextBoolean()) {
            transfer(Math.max(victim.at(), at + delay + random.nextInt(-30, 20)), victim.server());
        } else {
            look(at + delay + random.nextInt(BUSY), Transfer.of(victim));
        }
        if (crashes && delay > 2 * BUSY && random.nextBoolean()) {
            faults.add(Fault.crash(at + delay - BUSY, at + delay - BUSY / 2, link[1]));
        }
    }

    /// Delivers the first message long after the transfer is over, when its receiver may have forgotten it.
    private void echo(ClientRequest victim) {
        Transfer transfer = Transfer.of(victim);
        var banks = new ArrayList<>(transfer.banks());
        banks.remove(victim.server());
        String bank = any(banks);
        String sender = random.nextInt(4) > 0 ? victim.server() : any(without(bank));
        Kind kind = random.nextInt(3) == 0 ? Kind.LATE : Kind.TWICE;
        int delay = random.nextInt(300, FaultGenerators.LATE_MAX);
        int arrival = victim.at() + delay;
        faults.add(Fault.of(kind, victim.at(), arrival, delay, sender, bank));
        if (crashes && random.nextInt(4) > 0) {
            faults.add(Fault.crash(arrival - BUSY, arrival - BUSY / 2, bank));
        }
        if (kind == Kind.TWICE && random.nextBoolean()) {
            // A competing transfer gets the lock first, so that the bank votes no and could vote yes later.
            var rival = new Transfer(transfer.source(), transfer.target(), random.nextInt(1, 10));
            requests.add(rival.request(Math.max(1, victim.at() - 3), 1, victim.server()));
        }
    }

    /// Returns the final requests, which check that every bank is unlocked, has all its money, and can make
    /// progress.
    private List<ClientRequest> last(int client) {
        int gap = TwoBanksRules.APART + 300;
        var last = new ArrayList<ClientRequest>();
        living().forEach(bank -> last.add(ClientRequest.of(0, client, bank, BalanceChecker.METHOD)));
        last.add(among(living()).request(0, client, any(living())));
        last.add(among(living()).request(gap, client, any(living())));
        living().forEach(bank -> last.add(ClientRequest.of(2 * gap, client, bank, BalanceChecker.METHOD)));
        return last;
    }

    private int moment(ClientRequest request) {
        return FaultGenerators.moment(random, request.at(), BUSY);
    }

    private List<String> living() {
        return without(gone.orElse(""));
    }

    private static List<String> without(String bank) {
        return BANKS.stream().filter(it -> !it.equals(bank)).toList();
    }

    private <T> T any(List<T> all) {
        return FaultGenerators.any(random, all);
    }
}
